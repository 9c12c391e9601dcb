/** The formats of stream ARNs and shard iterators, from which access control reads the stream of a request. */
package dev.tepui.storage.api.stream;
