/** The port through which a stream sink sends changes to an HTTP endpoint, a function or a Kafka topic. */
package dev.tepui.storage.feature.sink.destination;
