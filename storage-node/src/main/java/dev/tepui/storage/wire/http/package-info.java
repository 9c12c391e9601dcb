/** What the node's HTTP and TLS clients share. */
package dev.tepui.storage.wire.http;
