/** Stops a group at a log entry that repeatedly fails to apply, and gets it past that entry. */
package dev.tepui.storage.pool.integrity.poison;
