/** The deterministic time, threads and network of the simulation. */
package dev.tepui.storage.simulation.kernel;
