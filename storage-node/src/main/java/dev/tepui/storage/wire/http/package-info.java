/** What the node's HTTP and TLS clients and servers share. */
package dev.tepui.storage.wire.http;
