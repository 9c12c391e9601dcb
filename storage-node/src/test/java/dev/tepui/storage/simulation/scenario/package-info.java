/** Scripted tests on a simulated pool, for outcomes that a random workload cannot predict. */
package dev.tepui.storage.simulation.scenario;
