/** CBOR (RFC 8949) as the DAX protocol uses it. */
package dev.tepui.storage.feature.dax.cbor;
