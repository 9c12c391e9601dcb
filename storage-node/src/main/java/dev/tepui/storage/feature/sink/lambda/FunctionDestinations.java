package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Opens the destinations of function sinks. An attempt may take longer than the sink's timeout, which starts only when
 * an instance takes the batch.
 *
 * @param region the region in ARNs
 */
public record FunctionDestinations(FunctionDispatcher dispatcher, FunctionTokens tokens, String region)
        implements Destination.Factory {
    /** Returns the ARN that a handler finds in its context. */
    static String arn(String region, String functionName) {
        return "arn:aws:lambda:" + region + ":" + Account.OWNER.id() + ":function:" + functionName;
    }

    @Override
    public Destination open(Table table, TableSink sink) {
        return new FunctionDestination(table, sink.sink());
    }

    private final class FunctionDestination implements Destination {
        private final String tableName;
        private final StreamSink sink;
        private final LambdaRecords records;
        private final String functionArn;
        private volatile boolean isClosed;

        FunctionDestination(Table table, StreamSink sink) {
            this.sink = sink;
            tableName = table.localName();
            records = new LambdaRecords(table, sink.selection().viewType(), region);
            functionArn = arn(region, ((SinkTarget.Function) sink.endpoint().target()).name());
        }

        @Override
        public CompletionStage<SendOutcome> send(Leadership from, List<Change> changes) {
            String secret = sink.endpoint().credentialsSecretName();
            FunctionTokens.Grant grant = tokens.find(secret);
            if (grant == null) {
                return CompletableFuture.completedFuture(new SendOutcome.Waiting("the Secret " + secret
                        + " is not available yet, or has no token of at least " + FunctionTokens.LENGTH_MIN
                        + " characters"));
            }
            if (!grant.permits(tableName)) {
                return CompletableFuture.completedFuture(
                        new SendOutcome.Waiting("the Secret " + secret + " belongs to a function of another table"));
            }
            boolean reportsItemFailures = sink.retryPolicy().reportsItemFailures();
            return dispatcher
                    .queues()
                    .invoke(new Invocation(
                            grant.function(),
                            functionArn,
                            records.event(from.group(), changes),
                            sink.endpoint().timeoutSeconds() * 1_000L,
                            () -> !isClosed && from.isHeld(),
                            body -> LambdaResponse.outcomeOfResult(body, changes, reportsItemFailures)));
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
