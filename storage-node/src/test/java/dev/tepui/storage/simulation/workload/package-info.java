/** The features that a simulation uses through the public API, each with the check of its promises. */
package dev.tepui.storage.simulation.workload;
