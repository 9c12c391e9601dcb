/** Kafka sinks: a table's changes written to a topic, with one transactional producer for each sink and group. */
package dev.tepui.storage.feature.sink.kafka;
