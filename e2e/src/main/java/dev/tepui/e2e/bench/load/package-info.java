/** The load generator, with its protocols, workloads and datasets. */
package dev.tepui.e2e.bench.load;
