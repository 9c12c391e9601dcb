package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.StreamSink;
import io.cloudevents.CloudEvent;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Posts changes to a URL as CloudEvents. The URL is a sink's target, or the dead-letter URL of any kind of sink.
 *
 * @param secretName the Secret with the credentials for {@code url}, or null
 */
record CloudEventsDestination(HttpSender sender, StreamSink sink, ChangeEvents events, String url, String secretName)
        implements Destination {
    @Override
    public CompletionStage<SendOutcome> send(Leadership from, List<Change> changes) {
        return post(changes, change -> events.of(from.group(), change));
    }

    @Override
    public CompletionStage<SendOutcome> deadLetter(Leadership from, List<Change> changes, SendOutcome.Failed reason) {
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
