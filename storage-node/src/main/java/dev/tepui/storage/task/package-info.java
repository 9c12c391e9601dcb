/** Health, failure reporting and blocking waits of the node's background tasks. */
package dev.tepui.storage.task;
