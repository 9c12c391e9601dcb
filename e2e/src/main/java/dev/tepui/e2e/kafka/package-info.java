/** A real Kafka broker and a consumer, for the tests and benchmarks of Kafka sinks. */
package dev.tepui.e2e.kafka;
