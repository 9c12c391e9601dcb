package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.model.item.Bytes;

/**
 * A record to be written to a topic.
 *
 * @param value null for a tombstone
 */
record TopicRecord(Bytes key, Bytes value) {}
