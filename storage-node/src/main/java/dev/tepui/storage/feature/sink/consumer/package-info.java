/**
 * Stream sinks: the changes of a table sent to an HTTP endpoint, a function or a Kafka topic, at least once, in order
 * for each item.
 */
package dev.tepui.storage.feature.sink.consumer;
