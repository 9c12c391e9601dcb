package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.Comparison;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Distinguishes other clients' writes to the source from those of reverse replication, which carry no marker.
 *
 * <p>A change whose image equals the target's item is taken for a replicated one. Otherwise the item is compared again
 * once reverse replication has caught up. If the target's item has not been written meanwhile and the source's still
 * differs, another client wrote it. Blocking.
 */
record ForeignWriteDetector(Groups groups, BackgroundRunner runner, Transfer transfer, int table, String capture) {
    /** A group can report an unchanged item as changed, so such items are checked again. */
    private static final int ROUNDS_MAX = 3;

    private static final long WAIT_MAX_MILLIS = 2_000;
    private static final long POLL_MILLIS = 100;

    /**
     * An item that differs between the tables.
     *
     * @param isLatest whether the source still has the change's image. Otherwise a later change follows
     */
    private record Difference(Bytes position, SourceChange change, boolean isLatest) {}

    /** Returns a change of each item with a foreign write; empty if reverse replication is too far behind. */
    Optional<List<SourceChange>> find(List<SourceChange> changes) throws InterruptedException {
        List<SourceChange> suspects = transfer.differingFromTarget(changes);
        List<SourceChange> foreign = new ArrayList<>();
        for (int round = 0; round < ROUNDS_MAX && !suspects.isEmpty(); round++) {
            ReverseBacklog start = ReverseBacklog.read(groups, table, capture);
            if (!awaitPassed(start)) {
                return Optional.empty();
            }
            List<Difference> differences = differingNow(suspects);
            Set<Bytes> unchanged = unchangedSince(start, differences);
            suspects = new ArrayList<>();
            for (Difference difference : differences) {
                if (unchanged.contains(difference.position())) {
                    foreign.add(difference.change());
                } else if (difference.isLatest()) {
                    suspects.add(difference.change());
                }
            }
        }
        return Optional.of(foreign);
    }

    private boolean awaitPassed(ReverseBacklog start) throws InterruptedException {
        long endMillis = runner.nowMillis() + WAIT_MAX_MILLIS;
        for (ReverseBacklog now = start; !now.hasPassed(start); now = ReverseBacklog.read(groups, table, capture)) {
            if (runner.nowMillis() >= endMillis) {
                return false;
            }
            runner.pause(POLL_MILLIS);
        }
        return true;
    }

    private List<Difference> differingNow(List<SourceChange> suspects) throws InterruptedException {
        List<Difference> differences = new ArrayList<>();
        for (List<SourceChange> chunk : Chunks.ofChanges(suspects)) {
            List<Item> keys = chunk.stream().map(SourceChange::key).toList();
            Map<Bytes, Item> source = transfer.source()
                    .get(keys, (items, sequence) -> transfer.keys().byPosition(items));
            List<Item> target = transfer.target().get(keys);
            for (int i = 0; i < chunk.size(); i++) {
                SourceChange change = chunk.get(i);
                Bytes position = transfer.keys().position(change.key());
                Item item = source.get(position);
                if (!Comparison.equalItems(item, target.get(i))) {
                    differences.add(new Difference(position, change, Comparison.equalItems(item, change.newImage())));
                }
            }
        }
        return differences;
    }

    /** Comparing values would not do, because an item can change and change back. */
    private Set<Bytes> unchangedSince(ReverseBacklog start, List<Difference> differences) throws InterruptedException {
        Map<Integer, List<Bytes>> byGroup = differences.stream()
                .map(Difference::position)
                .collect(Collectors.groupingBy(
                        position -> groups.groupOf(KeyCodec.Key.at(position).hash())));
        Set<Bytes> unchanged = new HashSet<>();
        for (int group = 0; group < start.groups().size(); group++) {
            List<Bytes> positions = byGroup.get(group);
            if (positions == null) {
                continue;
            }
            Read read = new Read.GetUnchanged(
                    positions.stream()
                            .map(position -> ItemKey.at(table, position))
                            .toList(),
                    start.groups().get(group).appliedIndex());
            if (Stages.await(groups.read(group, read, true)) instanceof ReadReply.UnchangedAre(var flags)) {
                IntStream.range(0, flags.size()).filter(flags::get).forEach(i -> unchanged.add(positions.get(i)));
            }
        }
        return unchanged;
    }
}
