/** Tests the slow-request log and the traces of real members. */
package dev.tepui.e2e.diagnostics;
