package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A Kafka topic as the destination of a stream sink. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SinkKafka(
        @Required
        @JsonPropertyDescription("The addresses of up to 16 brokers, each as `host:port`.")
        @Size(min = 1, max = 16)
        List<String> bootstrapServers,

        @Required
        @JsonPropertyDescription(
                "The topic that receives the changes. The key of each record is the item's primary key.")
        @Size(min = 1, max = 249)
        String topic,

        @JsonPropertyDescription("The format of the records: `DynamoDB` for DynamoDB's stream record, or `Debezium` for"
                + " Debezium's envelope with plain JSON values. Defaults to `DynamoDB`.")
        String format,

        @JsonPropertyDescription("The compression of record batches: `none`, `gzip` or `lz4`. Defaults to `none`.")
        String compression,

        @JsonPropertyDescription("The topic that receives a notice for each change that the broker rejects, or that"
                + " exceeds the retry or age limit.")
        @Size(min = 1, max = 249)
        String deadLetterTopic) {
    /** The format of DynamoDB's stream records. */
    public static final String DYNAMODB = "DynamoDB";
    /** The format of Debezium's envelope. */
    public static final String DEBEZIUM = "Debezium";
}
