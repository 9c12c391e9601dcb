/** JRaft's options, threads and queues, and all access to its private fields. */
package dev.tepui.storage.group.consensus.raft.jraft;
