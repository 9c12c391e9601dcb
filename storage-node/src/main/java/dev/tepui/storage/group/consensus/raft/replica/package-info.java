/** One running replica: proposals, reads, leases, membership changes and the purge of its log. */
package dev.tepui.storage.group.consensus.raft.replica;
