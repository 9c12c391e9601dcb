package dev.tepui.storage.model.changelog;

import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The captures of one table in one group. Immutable; pure.
 *
 * @param version the version of the desired captures that were last applied; never decreases
 * @param trimmed the position up to which changes have been trimmed
 * @param all the captures in the order in which they were opened; names are unique
 */
public record Captures(long version, Position trimmed, List<Capture> all) {
    /** No captures. */
    public static final Captures NONE = new Captures(0, Position.START, List.of());

    /** The capture of that name, or null. */
    public Capture find(String name) {
        return all.stream()
                .filter(capture -> capture.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /**
     * The position after which a stream or a sink keeps the changes; null if none does. The pool, not the table's
     * owner, is responsible for the backlog of other consumers.
     */
    public Position retainedForClients() {
        if (all.stream().anyMatch(capture -> capture.progress() == null)) {
            return trimmed;
        }
        List<Capture> sinks = all.stream()
                .filter(capture -> capture.name().startsWith(Capture.SINK_PREFIX))
                .toList();
        return new Captures(version, trimmed, sinks).undelivered();
    }

    /** The item images that must currently be recorded for a change, or null if no capture is open. */
    public Images images() {
        return all.stream().filter(Capture::isOpen).map(Capture::images).reduce(null, Images::union);
    }

    /**
     * Reconciles the captures with {@code wishes}. Captures that are not listed are closed, and new ones start with the
     * next change. A closed capture is never reopened. An outdated version changes nothing.
     *
     * @param now the position of the log entry that carries the desired captures
     */
    public Captures reconciledWith(long wishesVersion, List<Capture.Spec> wishes, Position now) {
        if (wishesVersion <= version) {
            return this;
        }
        List<Capture> after = new ArrayList<>();
        for (Capture capture : all) {
            Capture.Spec wish = wish(wishes, capture.name());
            if (!capture.isOpen()) {
                after.add(capture);
            } else {
                after.add(wish == null ? capture.closedAt(now) : capture.with(wish.images()));
            }
        }
        for (Capture.Spec wish : wishes) {
            if (find(wish.name()) == null) {
                after.add(Capture.open(wish, wish.use() == Capture.Use.DELIVER_RETAINED ? trimHorizon(now) : now));
            }
        }
        return new Captures(wishesVersion, trimmed, List.copyOf(after));
    }

    /** The position after which the table's stream has all changes; {@code now} if there is no stream. */
    private Position trimHorizon(Position now) {
        return all.stream()
                .filter(capture -> capture.isOpen() && capture.progress() == null)
                .map(stream -> stream.from().isAfter(trimmed) ? stream.from() : trimmed)
                .findFirst()
                .orElse(now);
    }

    private static Capture.Spec wish(List<Capture.Spec> wishes, String name) {
        return wishes.stream()
                .filter(wish -> wish.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the captures after a consumer has received every change up to a position. */
    public Captures withDelivered(String name, Position upTo) {
        return mapped(capture -> capture.isDelivered() && capture.name().equals(name)
                ? capture.with(capture.progress().withDelivered(upTo))
                : capture);
    }

    /** Returns the captures with one marked as failing, until the next {@link #withDelivered}. */
    public Captures withFailure(String name, String reason) {
        return mapped(capture -> capture.isDelivered() && capture.name().equals(name)
                ? capture.with(capture.progress().withFailure(reason))
                : capture);
    }

    /** Returns the captures with the failure of one cleared, even if there was nothing to deliver. */
    public Captures withoutFailure(String name) {
        return mapped(capture -> capture.isDelivered() && capture.name().equals(name)
                ? capture.with(capture.progress().withFailure(null))
                : capture);
    }

    /**
     * Returns the captures with one restarted: its consumer receives all existing items and the later changes instead
     * of its backlog.
     *
     * @param passed the consumer's expected position; if it has advanced since, nothing changes
     */
    public Captures withRestarted(String name, Position passed, Position now) {
        return mapped(capture -> capture.isDelivered()
                        && capture.name().equals(name)
                        && capture.progress().passed().equals(passed)
                ? capture.with(Progress.ofItemsAndChanges(now))
                : capture);
    }

    /**
     * Returns the captures after more existing items have been recorded for one of them.
     *
     * @param through the key position of the last recorded item, or null if there are no more
     * @param at the position of the entry that recorded them
     */
    public Captures withRecorded(String name, Bytes through, Position at) {
        return mapped(capture ->
                capture.name().equals(name) ? capture.with(capture.progress().withRecorded(through, at)) : capture);
    }

    /**
     * Returns these captures as inherited by another group at a position. All changes up to that position stay in the
     * original group. Captures that had ended by then are omitted.
     */
    public Captures takenOverAt(Position position) {
        return new Captures(
                version,
                trimmed,
                all.stream()
                        .filter(capture -> capture.isOpen() || capture.to().isAfter(position))
                        .map(capture -> capture.isDelivered()
                                ? capture.with(capture.progress().withDelivered(position))
                                : capture)
                        .toList());
    }

    /** The captures without the closed ones among {@code names}. */
    public Captures withoutClosed(List<String> names) {
        List<Capture> left = all.stream()
                .filter(capture -> capture.isOpen() || !names.contains(capture.name()))
                .toList();
        return new Captures(version, trimmed, left);
    }

    private Captures mapped(UnaryOperator<Capture> change) {
        return new Captures(version, trimmed, all.stream().map(change).toList());
    }

    /** The position after which changes still await delivery, or null if no capture is delivered. */
    public Position undelivered() {
        return all.stream()
                .filter(Capture::isDelivered)
                .map(capture -> capture.progress().passed())
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /**
     * Returns the captures after trimming up to {@code upTo}, but never past an undelivered change. Closed captures
     * without remaining changes are removed.
     */
    public Captures trimmedTo(Position upTo) {
        Position undelivered = undelivered();
        Position last = undelivered != null && upTo.isAfter(undelivered) ? undelivered : upTo;
        if (!last.isAfter(trimmed)) {
            return this;
        }
        List<Capture> left = all.stream()
                .filter(capture -> capture.isOpen() || capture.to().isAfter(last))
                .toList();
        return new Captures(version, last, left);
    }
}
