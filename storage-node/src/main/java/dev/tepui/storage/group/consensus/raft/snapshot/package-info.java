/** Raft snapshots: their files, their export on demand, and the limits of their transfer. */
package dev.tepui.storage.group.consensus.raft.snapshot;
