/** Copies the state of a group from another member outside Raft, for repairs and poison entries. */
package dev.tepui.storage.pool.integrity.copy;
