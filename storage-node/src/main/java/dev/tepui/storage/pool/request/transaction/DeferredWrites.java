package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches fire-and-forget writes per group for a short time, then proposes each batch once as a single command. A write
 * that fails or is lost with the node is either redone elsewhere or not needed. Thread-safe and non-blocking.
 */
final class DeferredWrites<E> {
    private static final Logger LOG = LoggerFactory.getLogger(DeferredWrites.class);
    private static final int ELEMENTS_MAX = 256;

    private final Groups groups;
    private final Scheduler scheduler;
    private final long afterMillis;
    private final Function<List<E>, Command> command;
    private final Map<Integer, List<E>> gathered = new ConcurrentHashMap<>();

    /** {@code command} combines several elements into one command. */
    DeferredWrites(Groups groups, Scheduler scheduler, long afterMillis, Function<List<E>, Command> command) {
        this.groups = groups;
        this.scheduler = scheduler;
        this.afterMillis = afterMillis;
        this.command = command;
    }

    /** Queues an element to be written in a group. */
    void add(int group, E element) {
        int size = gathered.compute(group, (key, before) -> {
                    List<E> elements = before == null ? new ArrayList<>() : before;
                    elements.add(element);
                    return elements;
                })
                .size();
        if (size == 1) {
            scheduler.schedule(() -> write(group), afterMillis);
        } else if (size >= ELEMENTS_MAX) {
            write(group);
        }
    }

    private void write(int group) {
        List<E> elements = gathered.remove(group);
        if (elements != null) {
            write(group, elements);
        }
    }

    private void write(int group, List<E> elements) {
        groups.write(group, command.apply(elements)).whenComplete((reply, failure) -> {
            if (failure != null) {
                LOG.debug("a deferred write failed group={} reason={}", group, FailureText.of(failure));
            } else if (reply instanceof Reply.Moved && elements.size() > 1) {
                // Retry individually to find out which elements the group still owns.
                elements.forEach(element -> write(group, List.of(element)));
            } else if (reply instanceof Reply.Moved(int owner)) {
                write(owner, elements);
            }
        });
    }
}
