/** Pools of real nodes on simulated adapters, their clients, and the services outside them. */
package dev.tepui.storage.simulation.cluster;
