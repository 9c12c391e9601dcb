package dev.tepui.storage.model.table;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import java.util.List;
import java.util.Set;

/**
 * The configuration of a stream sink: an HTTP endpoint, a function or a Kafka topic that receives a table's changes.
 * Names follow Lambda's event source mappings where possible.
 *
 * @param name the sink's name, unique within the table
 * @param batchSize the maximum number of events per request; 1 sends each event on its own
 * @param start where the sink starts; it has no effect on a sink that already exists
 */
public record StreamSink(
        String name,
        Endpoint endpoint,
        int batchSize,
        Selection selection,
        RetryPolicy retryPolicy,
        Batching batching,
        Start start) {
    /** The value for an unlimited number of attempts or seconds. */
    public static final int UNLIMITED = -1;

    /** A sink that starts with the next change and sends one batch at a time, without delay. */
    public StreamSink(String name, Endpoint endpoint, int batchSize, Selection selection, RetryPolicy retryPolicy) {
        this(name, endpoint, batchSize, selection, retryPolicy, Batching.IMMEDIATE, Start.LATEST);
    }

    StreamSink withName(String changed) {
        return new StreamSink(changed, endpoint, batchSize, selection, retryPolicy, batching, start);
    }

    /** Whether the sink uses a setting that is stored in its format's extension. */
    public boolean usesIntegrations() {
        return !(endpoint.target() instanceof SinkTarget.Http http
                && equals(new StreamSink(
                        name,
                        new Endpoint(http.url(), endpoint.timeoutSeconds(), endpoint.deadLetterUrl()),
                        batchSize,
                        new Selection(selection.eventNames(), selection.viewType(), selection.localWritesOnly()),
                        new RetryPolicy(retryPolicy.retryAttempts(), retryPolicy.recordAgeSeconds()))));
    }

    /**
     * The destination of a sink's requests.
     *
     * @param timeoutSeconds the response timeout of a request
     * @param deadLetterUrl the destination of changes that {@code target} does not accept, or null
     * @param credentialsSecretName the Secret with the credentials for {@code target}, or null
     * @param deadLetterCredentialsSecretName the Secret with the credentials for {@code deadLetterUrl}, or null
     */
    public record Endpoint(
            SinkTarget target,
            int timeoutSeconds,
            String deadLetterUrl,
            String credentialsSecretName,
            String deadLetterCredentialsSecretName) {
        /** An HTTP endpoint that receives CloudEvents without credentials. */
        public Endpoint(String url, int timeoutSeconds, String deadLetterUrl) {
            this(
                    new SinkTarget.Http(url, SinkTarget.Http.Format.CLOUD_EVENTS),
                    timeoutSeconds,
                    deadLetterUrl,
                    null,
                    null);
        }

        /** Whether a dead-letter URL or topic is configured. Without one, undeliverable changes wait. */
        public boolean hasDeadLetters() {
            return deadLetterUrl != null || target instanceof SinkTarget.Kafka kafka && kafka.deadLetterTopic() != null;
        }
    }

    /**
     * Selects which changes are sent and which item images they contain.
     *
     * @param localWritesOnly whether changes that were replicated from other regions are skipped
     * @param filterPatterns Lambda's filter criteria; if there are any, a change must match at least one
     */
    public record Selection(
            Set<Change.Kind> eventNames, ViewType viewType, boolean localWritesOnly, List<String> filterPatterns) {
        /** A selection without filter criteria. */
        public Selection(Set<Change.Kind> eventNames, ViewType viewType, boolean localWritesOnly) {
            this(eventNames, viewType, localWritesOnly, List.of());
        }

        /** Whether a change is sent, if it matches the filter criteria. Backfill records are not changes. */
        public boolean includes(Change change) {
            boolean isWrite = switch (change.cause()) {
                case CLIENT, EXPIRY -> true;
                case REPLICATION -> !localWritesOnly;
                default -> false;
            };
            return isWrite && eventNames.contains(change.kind());
        }

        /** Returns the item images that the change log must keep. */
        public Images images() {
            return new Images(viewType.hasOldImage(), viewType.hasNewImage());
        }
    }

    /**
     * The limits on retrying the delivery of a change.
     *
     * @param retryAttempts the number of retries after the first attempt; {@link #UNLIMITED} without a dead-letter
     *     target
     * @param recordAgeSeconds the maximum age of a change that is still sent; may be {@link #UNLIMITED}
     * @param reportsItemFailures whether the function's response lists the failed records, as with Lambda's
     *     {@code ReportBatchItemFailures}
     * @param bisectsOnFunctionError whether a batch is split in two when the function fails
     */
    public record RetryPolicy(
            int retryAttempts, int recordAgeSeconds, boolean reportsItemFailures, boolean bisectsOnFunctionError) {
        /** A policy that retries whole batches. */
        public RetryPolicy(int retryAttempts, int recordAgeSeconds) {
            this(retryAttempts, recordAgeSeconds, false, false);
        }

        /** Whether the retries are exhausted after this many failures. */
        public boolean isExhaustedAfter(int failures) {
            return retryAttempts != UNLIMITED && failures > retryAttempts;
        }

        /** Whether a change is too old to be sent. */
        public boolean isTooOld(long atMillis, long nowMillis) {
            return recordAgeSeconds != UNLIMITED && nowMillis - atMillis > recordAgeSeconds * 1_000L;
        }
    }

    /**
     * Controls how a group's changes are divided into batches.
     *
     * @param windowSeconds how long a change may wait for its batch to fill
     * @param parallelizationFactor the number of concurrent batches per group; a partition key is in only one of them
     */
    public record Batching(int windowSeconds, int parallelizationFactor) {
        /** One batch at a time, without delay. */
        public static final Batching IMMEDIATE = new Batching(0, 1);
    }

    /** What a new sink receives first. */
    public enum Start {
        /** The next change. */
        LATEST,
        /** The oldest record that the table's stream retains. */
        TRIM_HORIZON,
        /** The existing items, along with all later changes. */
        SNAPSHOT
    }
}
