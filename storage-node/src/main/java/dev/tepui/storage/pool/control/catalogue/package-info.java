/** The pool's tables: each node's view of the replicated catalogue, and the steps that complete table changes. */
package dev.tepui.storage.pool.control.catalogue;
