/** The simulated twin of the consensus engine. It has no protocol: an observer that sees all replicas decides. */
package dev.tepui.storage.simulation.consensus;
