/** Disk health: probes a member's disk, and withdraws its replicas while the disk is stalled or slow. */
package dev.tepui.storage.group.consensus.raft.health;
