package dev.tepui.storage.simulation.sinks;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import java.util.EnumSet;
import java.util.List;

/** Builds a sink for {@link FlakyFunctions}. With limited retries, it has a dead-letter URL. */
final class FunctionSink {
    private final String name;
    private int batchSize = 100;
    private StreamSink.Batching batching = StreamSink.Batching.IMMEDIATE;
    private StreamSink.RetryPolicy retries = new StreamSink.RetryPolicy(StreamSink.UNLIMITED, StreamSink.UNLIMITED);
    private List<String> filters = List.of();
    private StreamSink.Start start = StreamSink.Start.LATEST;
    private ViewType viewType = ViewType.NEW_AND_OLD_IMAGES;

    FunctionSink(String name) {
        this.name = name;
    }

    FunctionSink batching(int size, int windowSeconds, int factor) {
        batchSize = size;
        batching = new StreamSink.Batching(windowSeconds, factor);
        return this;
    }

    FunctionSink retrying(StreamSink.RetryPolicy policy) {
        retries = policy;
        return this;
    }

    FunctionSink filtering(String pattern) {
        filters = List.of(pattern);
        return this;
    }

    FunctionSink starting(StreamSink.Start at) {
        start = at;
        return this;
    }

    FunctionSink viewing(ViewType type) {
        viewType = type;
        return this;
    }

    StreamSink build() {
        String deadLetters = retries.retryAttempts() == StreamSink.UNLIMITED ? null : "http://letters/" + name;
        return new StreamSink(
                name,
                new StreamSink.Endpoint(new SinkTarget.Function(name), 1, deadLetters, "token", null),
                batchSize,
                new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), viewType, false, filters),
                retries,
                batching,
                start);
    }
}
