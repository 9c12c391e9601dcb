/** Health and failure reporting of the node's background tasks. */
package dev.tepui.storage.task;
