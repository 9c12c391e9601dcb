package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ReadReply.StampedPlace;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.ItemVersionSummary;
import dev.tepui.storage.model.region.SliceDigests;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.ReplicationProgress;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.control.region.RegionLink.UnreachableException;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Batches;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One anti-entropy run of a table against its replicas in other regions:
 *
 * <ol>
 *   <li>Each region computes digests of its items, slice by slice.
 *   <li>For diverged slices, this region lists its items and tombstones, and the other region reports which of them it
 *       lacks.
 *   <li>Once all changes that were pending at that time have been delivered, this region checks those versions again
 *       and resends the ones that are still missing.
 * </ol>
 *
 * <p>Item content is compared too. If version timestamps are equal, the content with the greater digest wins, and the
 * region that has it resends it with a new version timestamp.
 *
 * <p>Each region finds only its own versions that others lack; together, the regions find all differences. While
 * scanning the local items, the run purges tombstones that earlier runs have shown to be no longer needed. Blocks its
 * thread.
 */
final class AntiEntropyRun {
    private static final Logger LOG = LoggerFactory.getLogger(AntiEntropyRun.class);
    private static final int BATCH_ITEMS = 2_000;

    /** A group reads each item that it sends again, and the items may be large. */
    private static final int ENTRY_ITEMS_MAX = 100;

    /** The maximum clock skew between the nodes of a pool. */
    private static final long SKEW_MILLIS = 5_000;

    private static final int POLLS_MAX = 60;

    /** Blocking waits and the clock. It is a port so that tests can control time. */
    interface Waiter {
        /** Waits for a response and rethrows the stage's failure. */
        <T> T await(CompletionStage<T> stage);

        /** Pauses after a step that started at {@code begunMillis}, to leave capacity for other work. */
        void rest(long begunMillis);

        /** Waits long enough for recent writes to reach other regions. */
        void settle();

        /** The pool's time, epoch milliseconds. */
        long nowMillis();
    }

    /** An item version and its local group and position. */
    private record LocatedItem(int group, StampedPlace place, ItemVersionSummary item) {}

    /**
     * The differences between the local items and those of another region.
     *
     * @param absent the versions that have not reached the other region
     * @param winning the versions whose local content wins over different remote content with the same version
     *     timestamp
     * @param losing the versions whose local content loses to different remote content with the same version timestamp;
     *     the other region repairs them
     */
    private record Differences(List<LocatedItem> absent, List<LocatedItem> winning, List<LocatedItem> losing) {
        List<LocatedItem> all() {
            return Stream.of(absent, winning, losing).flatMap(List::stream).toList();
        }
    }

    private final Groups groups;
    private final RegionLink link;
    private final Waiter waiter;
    private final Table table;
    private final TableVersionScanner places;
    private final long beforeMillis;
    private final Map<TableReplica, BitSet> differing = new LinkedHashMap<>();
    private final Map<TableReplica, List<LocatedItem>> candidates = new HashMap<>();
    private final Map<String, Long> missing = new TreeMap<>();

    /**
     * Creates a run.
     *
     * @param beforeMillis only versions written before this time are compared; later ones may be in flight
     */
    AntiEntropyRun(Groups groups, RegionLink link, Waiter waiter, Table table, long beforeMillis) {
        this.groups = groups;
        this.link = link;
        this.waiter = waiter;
        this.table = table;
        this.places = new TableVersionScanner(groups, table);
        this.beforeMillis = beforeMillis;
    }

    /**
     * Returns the number of missing items in each replica, keyed by its table ID. Replicas that did not respond are
     * omitted.
     */
    Map<String, Long> run(List<TableReplica> others) {
        SliceDigests contents = new SliceDigests();
        forEachPage(page -> {
            purgeTombstones(page);
            page.places().stream()
                    .filter(place -> place.deletedMillis() == 0 && isOld(place))
                    .map(TableVersionScanner::summaryOf)
                    .forEach(item -> contents.add(item.key(), item.stamp(), item.digest()));
        });
        for (TableReplica other : others) {
            missing.put(other.tableId(), 0L);
            attempt(other, () -> differing.put(other, contents.differingFrom(sumsOf(other))));
        }
        differing.values().removeIf(BitSet::isEmpty);
        if (!differing.isEmpty()) {
            forEachPage(this::collectDivergedItems);
            List.copyOf(differing.keySet()).forEach(other -> attempt(other, () -> repair(other)));
        }
        return missing;
    }

    private void forEachPage(Consumer<TableVersionScanner.Page> use) {
        Bytes next = null;
        do {
            long begun = waiter.nowMillis();
            TableVersionScanner.Page page = waiter.await(places.from(next));
            use.accept(page);
            next = page.next();
            waiter.rest(begun);
        } while (next != null);
    }

    /** Runs a step for one region, so that an unresponsive region does not block the others. */
    private void attempt(TableReplica other, Runnable step) {
        try {
            step.run();
        } catch (UnreachableException | IllegalArgumentException failure) {
            LOG.info(
                    "skipped anti-entropy for a table table={} region={} reason={}",
                    table.name(),
                    other.region(),
                    failure.getMessage());
            // Keep a non-zero count, which remains valid. A zero count is now unknown.
            missing.remove(other.tableId(), 0L);
            differing.remove(other);
        }
    }

    /** A tombstone's age counts from its arrival here, regardless of its version timestamp. */
    private boolean isOld(StampedPlace place) {
        return (place.deletedMillis() == 0 ? place.stamp().millis() : place.deletedMillis()) < beforeMillis;
    }

    private void purgeTombstones(TableVersionScanner.Page page) {
        long forgetMillis = table.consumers().replicas().watermark().purgeBeforeMillis();
        List<Bytes> forgotten = page.places().stream()
                .filter(place -> place.deletedMillis() > 0 && place.deletedMillis() < forgetMillis)
                .map(StampedPlace::place)
                .toList();
        if (!forgotten.isEmpty()) {
            waiter.await(places.write(page.group(), new Command.ForgetStamps(table.number(), forgotten, forgetMillis)));
        }
    }

    private SliceDigests sumsOf(TableReplica other) {
        SliceDigests sums = new SliceDigests();
        Bytes next = null;
        do {
            long begun = waiter.nowMillis();
            AntiEntropyQuery.Sum question = new AntiEntropyQuery.Sum(table.name(), other.tableId(), beforeMillis, next);
            if (!(ask(other, question) instanceof AntiEntropyQuery.Sums part)) {
                throw new UnreachableException(other.region() + " sent an unexpected response");
            }
            sums.add(part.slices());
            next = part.next();
            waiter.rest(begun);
        } while (next != null);
        return sums;
    }

    private AntiEntropyQuery.Response ask(TableReplica other, AntiEntropyQuery question) {
        return waiter.await(link.compare(other.region(), question));
    }

    private void collectDivergedItems(TableVersionScanner.Page page) {
        for (StampedPlace place : page.places()) {
            if (isOld(place)) {
                LocatedItem item = new LocatedItem(page.group(), place, TableVersionScanner.summaryOf(place));
                int slice = SliceDigests.of(item.item().key());
                differing.forEach((other, slices) -> {
                    if (slices.get(slice)) {
                        candidates
                                .computeIfAbsent(other, each -> new ArrayList<>())
                                .add(item);
                    }
                });
            }
        }
        List.copyOf(differing.keySet()).stream()
                .filter(other -> candidates.getOrDefault(other, List.of()).size() >= BATCH_ITEMS)
                .forEach(other -> attempt(other, () -> repair(other)));
    }

    /** Resends the listed items that a region lacks. */
    private void repair(TableReplica other) {
        List<LocatedItem> items = candidates.remove(other);
        long namedMillis = waiter.nowMillis();
        List<LocatedItem> suspects =
                items == null ? List.of() : differences(other, items).all();
        if (suspects.isEmpty()) {
            return;
        }
        awaitDelivery(other, namedMillis);
        Differences found = differences(other, suspects);
        missing.merge(other.tableId(), (long) found.all().size(), Long::sum);
        byGroup(found.winning().stream()).forEach(this::restamp);
        byGroup(Stream.concat(found.absent().stream(), found.winning().stream()))
                .forEach(this::repeat);
    }

    private static Map<Integer, List<StampedPlace>> byGroup(Stream<LocatedItem> items) {
        return items.collect(Collectors.groupingBy(
                LocatedItem::group, TreeMap::new, Collectors.mapping(LocatedItem::place, Collectors.toList())));
    }

    private void restamp(int group, List<StampedPlace> winners) {
        int done = 0;
        while (done < winners.size()) {
            done += waiter.await(places.restamp(group, winners.subList(done, winners.size())));
        }
    }

    private void repeat(int group, List<StampedPlace> items) {
        List<Bytes> again = items.stream().map(StampedPlace::place).toList();
        for (List<Bytes> part : Batches.of(again, ENTRY_ITEMS_MAX)) {
            waiter.await(places.write(group, new Command.RepeatItems(table.number(), part)));
        }
    }

    private Differences differences(TableReplica other, List<LocatedItem> items) {
        AntiEntropyQuery.Find question = new AntiEntropyQuery.Find(
                table.name(),
                other.tableId(),
                items.stream().map(LocatedItem::item).toList());
        if (!(ask(other, question) instanceof AntiEntropyQuery.Missing response)) {
            throw new UnreachableException(other.region() + " sent an unexpected response");
        }
        List<LocatedItem> winning = new ArrayList<>();
        List<LocatedItem> losing = new ArrayList<>();
        for (AntiEntropyQuery.Conflict conflict : response.conflicts()) {
            LocatedItem own = items.get(conflict.item());
            (ContentDigest.wins(own.item().digest(), conflict.digest()) ? winning : losing).add(own);
        }
        return new Differences(response.items().stream().map(items::get).toList(), winning, losing);
    }

    /** Waits until all changes written before the given time have been delivered. */
    private void awaitDelivery(TableReplica other, long beforeMillis) {
        String capture = ConsumerPropagationStep.captureOf(other);
        for (int poll = 0; poll < POLLS_MAX; poll++) {
            waiter.settle();
            long oldest =
                    waiter.await(Backlog.of(groups, table.number(), capture)).oldestAtMillis();
            boolean isSent = oldest == 0 || oldest > beforeMillis + SKEW_MILLIS;
            if (isSent && !waiter.await(new ReplicationProgress(groups, table, other).isCopying())) {
                return;
            }
        }
        throw new UnreachableException("replication to the region has not caught up");
    }
}
