/** The TLS keys and certificates of a node, reloaded from files while it runs. */
package dev.tepui.storage.mounted.tls;
