/** One class for each benchmark that {@code make bench} offers. */
package dev.tepui.e2e.bench.scenario;
