package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Writes one group's records so that none can follow those of a later leader. Blocking and not thread-safe.
 *
 * <p>All leaders of a group use the same transactional ID, and each does the following in this order:
 *
 * <ol>
 *   <li>It initializes a writer, which fences the writers of all earlier leaders.
 *   <li>It confirms with a quorum that it still leads the group. Any later leader is therefore elected, and initializes
 *       its writer, after step 1. Without this step, a deposed leader could fence its successor and write old values.
 *   <li>It writes, until an attempt fails or the settings change. It then starts again at step 1, which also fences the
 *       requests of its own previous writer that may still be in the network.
 * </ol>
 */
final class FencedWriter implements AutoCloseable {
    private static final SendOutcome NOT_LEADER =
            new SendOutcome.Waiting("this member cannot confirm that it leads the group");

    private final Function<TopicWriter.Settings, TopicWriter> writers;

    /** Null while no writer is open. */
    private Session session;

    private record Session(TopicWriter writer, TopicWriter.Settings settings, Leadership leadership) {}

    FencedWriter(Function<TopicWriter.Settings, TopicWriter> writers) {
        this.writers = writers;
    }

    /** Commits the records in one transaction, and opens a writer first if necessary. */
    SendOutcome write(Leadership leadership, TopicWriter.Settings settings, String topic, List<TopicRecord> records) {
        if (!leadership.isHeld()) {
            return NOT_LEADER;
        }
        boolean isReusable = false;
        try {
            SendOutcome opened =
                    hasSession(leadership, settings) ? new SendOutcome.Accepted() : open(leadership, settings, topic);
            if (!(opened instanceof SendOutcome.Accepted)) {
                return opened;
            }
            SendOutcome outcome = session.writer().write(topic, records);
            isReusable = outcome instanceof SendOutcome.Accepted || outcome instanceof SendOutcome.Rejected;
            return outcome;
        } finally {
            if (!isReusable) {
                close();
            }
        }
    }

    /** Whether a writer is open for a leadership that has not ended. */
    boolean isOpen() {
        return session != null && session.leadership().isHeld();
    }

    private boolean hasSession(Leadership leadership, TopicWriter.Settings settings) {
        return session != null
                && session.leadership().equals(leadership)
                && session.settings().equals(settings);
    }

    private SendOutcome open(Leadership leadership, TopicWriter.Settings settings, String topic) {
        close();
        session = new Session(writers.apply(settings), settings, leadership);
        SendOutcome initialized = session.writer().initialize(topic);
        return initialized instanceof SendOutcome.Accepted && !isConfirmed(leadership, settings.timeoutSeconds())
                ? NOT_LEADER
                : initialized;
    }

    private static boolean isConfirmed(Leadership leadership, int timeoutSeconds) {
        try {
            return leadership.confirm().toCompletableFuture().get(timeoutSeconds, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException noQuorum) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Closes the writer, if one is open. A later write opens another. */
    @Override
    public void close() {
        if (session != null) {
            TopicWriter writer = session.writer();
            session = null;
            writer.close();
        }
    }
}
