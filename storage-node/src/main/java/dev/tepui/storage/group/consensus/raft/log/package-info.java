/** The Raft log that all groups of a member share, with its verification and salvage. */
package dev.tepui.storage.group.consensus.raft.log;
