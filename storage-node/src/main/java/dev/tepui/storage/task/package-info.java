/** Utilities of all layers: the health and failures of background tasks, blocking waits, and file operations. */
package dev.tepui.storage.task;
