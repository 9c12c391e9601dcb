package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.lambda.LambdaRecords;
import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.wire.json.FilterCriteria;
import io.cloudevents.CloudEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A sink with its destinations and compiled filters, shared by the groups that this member leads. Thread-safe. */
final class OpenSink {
    /** Source: the Lambda quota for the payload of a synchronous invocation. */
    static final int PAYLOAD_MAX_BYTES = 6 << 20;

    /** A generous bound for the growth of stored bytes in JSON: a number of four bytes can have 126 digits. */
    private static final int JSON_GROWTH_MAX = 64;

    /** A bound for the members of a record other than its key and images. */
    private static final int ENVELOPE_MAX_BYTES = 4_096;

    private final SinkConsumers.Parts parts;
    private final String table;
    private final StreamSink sink;
    private final List<String> addresses;
    private final LambdaRecords records;
    private final FilterCriteria filter;
    private final Destination destination;
    private final Destination deadLetters;

    OpenSink(SinkConsumers.Parts parts, Table table, TableSink tableSink) {
        this.parts = parts;
        this.table = table.name();
        this.sink = tableSink.sink();
        addresses = Destinations.of(sink);
        StreamSink.Selection selection = sink.selection();
        StreamSink.Endpoint endpoint = sink.endpoint();
        records = new LambdaRecords(table, selection.viewType(), parts.region());
        filter = selection.filterPatterns().isEmpty() ? null : new FilterCriteria(selection.filterPatterns());
        HttpSender http = new HttpSender(parts.poster(), parts.credentials(), parts.poolTime());
        ChangeEvents events = new ChangeEvents(table, selection.viewType(), parts.region());
        destination = switch (endpoint.target()) {
            case SinkTarget.Http(String url, var format) ->
                format == SinkTarget.Http.Format.LAMBDA
                        ? new LambdaPushDestination(http, sink, records, url)
                        : new CloudEventsDestination(http, sink, events, url, endpoint.credentialsSecretName());
            case SinkTarget.Function function -> parts.functions().open(table, tableSink);
            case SinkTarget.Kafka kafka -> parts.kafka().open(table, tableSink);
        };
        deadLetters = endpoint.deadLetterUrl() == null
                ? destination
                : new CloudEventsDestination(
                        http, sink, events, endpoint.deadLetterUrl(), endpoint.deadLetterCredentialsSecretName());
    }

    StreamSink sink() {
        return sink;
    }

    /** Whether a record of the change log is sent. */
    boolean selects(ChangeBatch batch, Change change) {
        return (sink.selection().includes(change) || batch.isOwnBackfill(change))
                && (filter == null || filter.matches(records.record(batch.group(), change)));
    }

    /** Snapshot items never expire, because no later change would replace them. */
    boolean isTooOld(Change change) {
        return change.cause() != Change.Cause.BACKFILL
                && sink.retryPolicy()
                        .isTooOld(change.atMillis(), parts.poolTime().millisOrZero());
    }

    /** Returns as many of the first changes as fit into one request, but at least one. */
    List<Change> fitting(int group, List<Change> changes) {
        if (!sink.endpoint().target().isLambda()
                || changes.stream().mapToLong(OpenSink::jsonBytesMax).sum() <= PAYLOAD_MAX_BYTES) {
            return changes;
        }
        // The last record has no comma.
        long bytes = records.event(group, List.of()).length - 1;
        for (int count = 0; count < changes.size(); count++) {
            bytes += records.record(group, changes.get(count)).length + 1;
            if (bytes > PAYLOAD_MAX_BYTES) {
                return changes.subList(0, Math.max(1, count));
            }
        }
        return changes;
    }

    private static long jsonBytesMax(Change change) {
        return ENVELOPE_MAX_BYTES
                + (long) JSON_GROWTH_MAX * (change.imageBytes() + change.key().array().length);
    }

    CompletionStage<SendOutcome> send(Leadership from, List<Change> changes) {
        SendOutcome obstacle = obstacle(from);
        return obstacle == null ? destination.send(from, changes) : CompletableFuture.completedFuture(obstacle);
    }

    /** Why nothing may be sent now; null if it may. */
    private SendOutcome obstacle(Leadership from) {
        if (!from.isHeld()) {
            return Lane.NOT_LEADER;
        }
        String denial = parts.tenants().get().obstacleToContact(Account.of(table), addresses);
        return denial == null ? null : new SendOutcome.Waiting(denial);
    }

    /** Sends changes to the dead-letter target, or drops them if there is none. */
    CompletionStage<SendOutcome> abort(Leadership from, List<Change> changes, SendOutcome.Failed reason) {
        SendOutcome obstacle = obstacle(from);
        if (obstacle != null) {
            return CompletableFuture.completedFuture(obstacle);
        }
        if (!sink.endpoint().hasDeadLetters()) {
            parts.observer().dropped(table, sink.name(), changes.size());
            return CompletableFuture.completedFuture(new SendOutcome.Accepted());
        }
        return deadLetters.deadLetter(from, changes, reason).thenApply(outcome -> {
            if (outcome instanceof SendOutcome.Accepted) {
                parts.observer().deadLettered(table, sink.name(), changes.size());
            }
            return outcome;
        });
    }

    /** Returns a random number from 0 to 1. */
    double jitter() {
        return parts.random().nextDouble();
    }

    void close() {
        destination.close();
    }

    /**
     * Posts changes to a URL as CloudEvents. The URL is a sink's target, or the dead-letter URL of any kind of sink.
     *
     * @param secretName the Secret with the credentials for {@code url}, or null
     */
    private record CloudEventsDestination(
            HttpSender sender, StreamSink sink, ChangeEvents events, String url, String secretName)
            implements Destination {
        @Override
        public CompletionStage<SendOutcome> send(Leadership from, List<Change> changes) {
            return post(changes, change -> events.of(from.group(), change));
        }

        @Override
        public CompletionStage<SendOutcome> deadLetter(
                Leadership from, List<Change> changes, SendOutcome.Failed reason) {
            String failed = sink.endpoint().target().describe();
            return post(changes, change -> events.deadLetter(from.group(), change, reason, failed));
        }

        private CompletionStage<SendOutcome> post(List<Change> changes, Function<Change, CloudEvent> event) {
            Post post = Post.of(
                    url,
                    changes.stream().map(event).toList(),
                    sink.batchSize() > 1,
                    sink.endpoint().timeoutSeconds() * 1_000L);
            return sender.send(post, secretName);
        }
    }
}
