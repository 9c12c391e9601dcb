/**
 * The consumers of stream sinks, which send changes at least once and in order for each item, and HTTP destinations.
 */
package dev.tepui.storage.feature.sink.consumer;
