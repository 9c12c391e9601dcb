/** Explains single requests: the slow-request log and traces. */
package dev.tepui.storage.node.diagnostics;
