/** The benchmarks that {@code make bench} offers. */
package dev.tepui.e2e.bench.scenario;
