/** The Prometheus metrics of a storage node: their names, labels and units, and their collectors. */
package dev.tepui.storage.metrics;
