package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.background.delivery.NotDeliveredException.Again;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.control.region.RegionLink.UnreachableException;
import dev.tepui.storage.task.AsyncSemaphore;
import dev.tepui.storage.task.ExponentialBackoff;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Replicates a table's items to another region. The change log identifies the locally changed items, and their current
 * versions are sent. Many writes of one item are therefore coalesced, and resending is harmless.
 */
final class RegionConsumer implements ChangeConsumer {
    /**
     * The maximum tolerated clock skew. A version from further in the future would keep winning for a confusingly long
     * time.
     */
    static final long AHEAD_MAX_MILLIS = 60_000;

    private static final int CHANGES_MAX = 1_000;
    private static final int BATCHES_MAX = 8;

    /** Each part is half a megabyte; the remainder is sent with the next batch. */
    private static final int PARTS_MAX = 8;

    /** Short enough that a restored link is used again within seconds. */
    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(50, 3_000);

    private final RegionConsumers.Parts parts;
    private final AsyncSemaphore permits;
    private final Table table;
    private final TableReplica replica;

    RegionConsumer(RegionConsumers.Parts parts, AsyncSemaphore turns, Table table, TableReplica replica) {
        this.parts = parts;
        this.permits = turns;
        this.table = table;
        this.replica = replica;
    }

    @Override
    public String capture() {
        return ConsumerPropagationStep.captureOf(replica);
    }

    @Override
    public String kind() {
        return RegionConsumers.KIND;
    }

    @Override
    public String name() {
        return replica.region();
    }

    @Override
    public int changesMax() {
        return CHANGES_MAX;
    }

    /** Batches are pipelined, so new writes do not wait for a cross-region round trip. */
    @Override
    public int batchesMax() {
        return BATCHES_MAX;
    }

    /** Another region may have missed a deletion and would otherwise resurrect the item. */
    @Override
    public boolean wantsDeletions() {
        return true;
    }

    @Override
    public CompletionStage<Position> deliver(ChangeBatch batch) {
        List<Bytes> places = places(batch.changes());
        if (places.isEmpty()) {
            return CompletableFuture.completedFuture(batch.upTo());
        }
        RegionContact contact = parts.link().contact(replica.region());
        if (!contact.reachable()) {
            // One change is enough to probe whether the region is reachable again.
            return CompletableFuture.failedFuture(notDelivered(contact.failure(), batch, 1));
        }
        return permits.submit(() -> send(places, contact, PARTS_MAX)).handle((arrived, failure) -> {
            if (failure == null) {
                return reached(batch, arrived);
            }
            Throwable cause = Stages.unwrap(failure);
            throw cause instanceof UnreachableException unreachable
                    ? notDelivered(unreachable.getMessage(), batch, CHANGES_MAX)
                    : new CompletionException(cause);
        });
    }

    /** Returns the distinct positions of locally changed items. Changes from other regions are not forwarded. */
    private static List<Bytes> places(List<Change> changes) {
        return changes.stream()
                .filter(Change::concernsOtherRegions)
                .map(RegionConsumer::place)
                .distinct()
                .toList();
    }

    private static Bytes place(Change change) {
        return new KeyCodec.Key(change.hash(), change.key()).position();
    }

    /**
     * The result of sending a batch.
     *
     * @param places the positions of the items whose versions have arrived
     * @param obstacle why some have not; null if nothing prevented it
     */
    private record SendResult(Set<Bytes> places, String obstacle) {
        SendResult and(SendResult later) {
            places.addAll(later.places());
            return new SendResult(places, obstacle == null ? later.obstacle() : obstacle);
        }
    }

    /** Sends the current versions, in at most {@code partsMax} parts if they are large. */
    private CompletionStage<SendResult> send(List<Bytes> places, RegionContact contact, int partsMax) {
        return new CurrentVersionReader(parts.groups(), table.number())
                .of(places)
                .thenComposeAsync(
                        versions -> {
                            List<Bytes> left = places.stream()
                                    .filter(place -> !versions.containsKey(place))
                                    .toList();
                            CompletionStage<SendResult> sent = send(places, versions, contact);
                            return left.isEmpty() || partsMax == 1
                                    ? sent
                                    : sent.thenCompose(first ->
                                            send(left, contact, partsMax - 1).thenApply(first::and));
                        },
                        parts.executor());
    }

    private CompletionStage<SendResult> send(
            List<Bytes> places, Map<Bytes, RegionalItem> versions, RegionContact contact) {
        long latest = latestMillis(contact);
        Set<Bytes> arrived = new HashSet<>();
        List<Bytes> sent = new ArrayList<>();
        List<RegionalItem> items = new ArrayList<>();
        String obstacle = null;
        for (Bytes place : places) {
            RegionalItem version = versions.get(place);
            if (version == null) {
                // The item is no longer known, or it did not fit in this part.
                if (versions.containsKey(place)) {
                    arrived.add(place);
                }
            } else if (version.stamp().millis() > latest) {
                obstacle = "an item was written " + (version.stamp().millis() - latest + AHEAD_MAX_MILLIS) / 1_000
                        + " s ahead of the clock of " + name() + ", so its replication is delayed";
            } else {
                sent.add(place);
                items.add(version);
            }
        }
        String early = obstacle;
        return items.isEmpty()
                ? CompletableFuture.completedFuture(new SendResult(arrived, early))
                : parts.link()
                        .send(name(), new ItemBatch(table.name(), replica.tableId(), items))
                        .thenApply(outcome -> {
                            parts.observer().sent(name(), items.size());
                            arrived.addAll(sent);
                            outcome.waiting().forEach(waiting -> arrived.remove(sent.get(waiting)));
                            return new SendResult(
                                    arrived,
                                    outcome.waiting().isEmpty()
                                            ? early
                                            : "a transaction in the receiving region has locked an item");
                        });
    }

    /** Returns the latest version timestamp that may be sent. Later ones would keep winning there for too long. */
    private long latestMillis(RegionContact contact) {
        OptionalLong now = parts.poolTime().millis();
        return now.isEmpty() || contact.clockAheadMillis() == null
                ? Long.MAX_VALUE
                : now.getAsLong() + contact.clockAheadMillis() + AHEAD_MAX_MILLIS;
    }

    /** Returns the position up to which all changes have arrived. */
    private Position reached(ChangeBatch batch, SendResult arrived) {
        Position reached = null;
        OptionalLong now = parts.poolTime().millis();
        for (Change change : batch.changes()) {
            if (change.concernsOtherRegions()) {
                if (!arrived.places().contains(place(change))) {
                    if (reached == null) {
                        throw notDelivered(arrived.obstacle(), batch, CHANGES_MAX);
                    }
                    return reached;
                }
                if (change.cause() != Change.Cause.BACKFILL && now.isPresent()) {
                    parts.observer().arrived(table.name(), name(), Math.max(0, now.getAsLong() - change.atMillis()));
                }
            }
            reached = change.position();
        }
        return batch.upTo();
    }

    private NotDeliveredException notDelivered(String reason, ChangeBatch batch, int changesMax) {
        long pause = BACKOFF.withEqualJitter(batch.failures(), parts.random().nextDouble());
        return new NotDeliveredException(reason, new Again(pause, changesMax, batch.failures() + 1));
    }

    /** Equal as long as both tables keep their identity; their other properties are irrelevant here. */
    @Override
    public boolean equals(Object other) {
        return other instanceof RegionConsumer that
                && table.id().equals(that.table.id())
                && capture().equals(that.capture());
    }

    @Override
    public int hashCode() {
        return capture().hashCode();
    }
}
