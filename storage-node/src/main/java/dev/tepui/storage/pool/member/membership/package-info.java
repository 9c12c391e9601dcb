/** Pool membership of a node: its data directory, the pool bootstrap, and rejoining after data loss. */
package dev.tepui.storage.pool.member.membership;
