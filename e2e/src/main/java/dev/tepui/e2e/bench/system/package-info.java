/** Starts, loads and observes the systems that benchmarks measure. */
package dev.tepui.e2e.bench.system;
