package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/**
 * A destination to which item changes are sent: an HTTP endpoint, a Lambda handler or a Kafka topic. Editing a sink
 * loses no changes: it continues from its current position.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StreamSink(
        @Required
        @JsonPropertyDescription("The name of the sink, a DNS label. A renamed sink continues from its position, if"
                + " its destination and its starting position are unchanged.")
        @Size(max = 63)
        String name,

        @JsonPropertyDescription("The HTTP or HTTPS URL to which the pool posts the events. A 2xx response"
                + " acknowledges them. Delivery is at least once, and a redelivered event has the same `id`."
                + " Set exactly one of `url`, `function` and `kafka`.")
        @Size(max = 2048)
        String url,

        @JsonPropertyDescription(
                "The maximum number of events per request, from 1 to 1000, or to 10000 with `function` or"
                        + " the format `Lambda`. With 1, each CloudEvent is sent on its own instead of in a batch."
                        + " Defaults to 100.")
        @Min(1)
        @Max(10_000)
        Integer batchSize,

        @JsonPropertyDescription("The HTTP or HTTPS URL that receives events that the receiver rejects, or that"
                + " exceed the retry or age limit. Without it, the sink stalls on a rejected event.")
        @Size(max = 2048)
        String deadLetterUrl,

        @JsonPropertyDescription(
                "The kinds of change to deliver: `INSERT`, `MODIFY` and `REMOVE`. Defaults to all three.")
        @Size(min = 1, max = 3)
        List<StreamEventName> eventNames,

        @JsonPropertyDescription(
                "The maximum age of an undelivered change: 60 to 604800 seconds, or -1 for no limit. An"
                        + " older change goes to the dead-letter destination, or is dropped if there is none."
                        + " Defaults to -1.")
        @Min(-1)
        @Max(604_800)
        Integer maximumRecordAgeInSeconds,

        @JsonPropertyDescription("The maximum number of retries of a failed request before its events go to the"
                + " dead-letter destination: 0 to 10000, or -1 for no limit. A limit requires"
                + " `deadLetterUrl` or `kafka.deadLetterTopic`. Defaults to -1.")
        @Min(-1)
        @Max(10_000)
        Integer maximumRetryAttempts,

        @JsonPropertyDescription("The item data in each event: `KEYS_ONLY`, `NEW_IMAGE`, `OLD_IMAGE` or"
                + " `NEW_AND_OLD_IMAGES`. Defaults to `NEW_AND_OLD_IMAGES`.")
        StreamViewType streamViewType,

        @JsonPropertyDescription("The timeout of each request, from 1 to 300 seconds, or to 900 with `function` or the"
                + " format `Lambda`. Defaults to 10.")
        @Min(1)
        @Max(900)
        Integer timeoutSeconds,

        @JsonPropertyDescription("If true, a sink of a global table receives only the changes that were written in"
                + " this region. With the same sink in every region, the receiver then gets each write from"
                + " one region only. Defaults to false.")
        Boolean localWritesOnly,

        @JsonPropertyDescription(
                "The format of the requests to `url`: `CloudEvents`, or `Lambda` for the `Records` event"
                        + " of a Lambda function. Defaults to `CloudEvents`.")
        String format,

        @JsonPropertyDescription("Delivers to Lambda handlers that pull events through the Lambda Runtime API. The"
                + " operator creates the Secret `<resource name>-<sink name>-runtime`, from which the"
                + " handler's container takes `AWS_LAMBDA_RUNTIME_API` and other variables with `envFrom`.")
        SinkFunction function,

        @JsonPropertyDescription("Delivers to a Kafka topic.")
        SinkKafka kafka,

        @JsonPropertyDescription(
                "A Secret with the credentials for the destination. It must be in the same namespace and"
                        + " have the label `tepui.dev/external-credentials: \"true\"`. The keys for `url` are `token`,"
                        + " `ca.crt` and `header.<Name>`. The keys for `kafka` are `security.protocol`,"
                        + " `sasl.mechanism`, `username`, `password`, `ca.crt`, `tls.crt` and `tls.key`. Not allowed"
                        + " with `function`.")
        @Size(min = 1, max = 253)
        String credentialsSecretName,

        @JsonPropertyDescription("A Secret with the credentials for `deadLetterUrl`, which never receives those of"
                + " `credentialsSecretName`. It has the same label and keys as a Secret for `url`.")
        @Size(min = 1, max = 253)
        String deadLetterCredentialsSecretName,

        @JsonPropertyDescription("Delivers only the changes that match a filter. Defaults to no filter.")
        FilterCriteria filterCriteria,

        @JsonPropertyDescription(
                "With `ReportBatchItemFailures`, the handler can return `batchItemFailures`, and delivery"
                        + " resumes at the first failed record. Requires `function` or the format `Lambda`.")
        @Size(max = 1)
        List<String> functionResponseTypes,

        @JsonPropertyDescription("The maximum time to wait for a full batch, from 0 to 300 seconds. Defaults to 0.")
        @Min(0)
        @Max(300)
        Integer maximumBatchingWindowInSeconds,

        @JsonPropertyDescription(
                "The number of concurrent batches per replication group, from 1 to 10. The changes of an"
                        + " item stay in order. Defaults to 1.")
        @Min(1)
        @Max(10)
        Integer parallelizationFactor,

        @JsonPropertyDescription(
                "If true, a batch for which the handler fails is split in two before the retry. Requires"
                        + " `function` or the format `Lambda`. Defaults to false.")
        Boolean bisectBatchOnFunctionError,

        @JsonPropertyDescription("The first change that the sink delivers: `LATEST` for the next one, or `TRIM_HORIZON`"
                + " for the oldest one in the table's stream, if it has one. It is read only when the sink"
                + " is created. Defaults to `LATEST`.")
        StartingPosition startingPosition,

        @JsonPropertyDescription(
                "If true, the sink delivers all existing items and then the changes, without a gap. It is"
                        + " read only when the sink is created. Defaults to false.")
        Boolean initialSnapshot) {
    /** The format that sends CloudEvents. */
    public static final String CLOUD_EVENTS = "CloudEvents";
    /** The format that sends the event of a Lambda function. */
    public static final String LAMBDA = "Lambda";
    /** The response type with which a handler reports the failed records of a batch. */
    public static final String REPORT_BATCH_ITEM_FAILURES = "ReportBatchItemFailures";
}
