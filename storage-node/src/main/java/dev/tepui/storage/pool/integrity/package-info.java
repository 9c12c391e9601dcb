/** Damaged files and poison entries, and their repair. */
package dev.tepui.storage.pool.integrity;
