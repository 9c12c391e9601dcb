package dev.tepui.storage.background.migration;

import dev.tepui.storage.background.bulk.Pause;
import dev.tepui.storage.background.migration.ItemRepair.Suspect;
import dev.tepui.storage.background.migration.source.SourceChange;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.pool.placement.Scheduler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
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
record ForeignWriteDetector(Groups groups, Scheduler scheduler, Transfer transfer, int table, String capture) {
    /** A group can report an unchanged item as changed, so such items are checked again. */
    private static final int ROUNDS_MAX = 3;

    private static final long WAIT_MAX_MILLIS = 2_000;
    private static final long POLL_MILLIS = 100;

    /** Returns the number of items with a foreign write; empty if reverse replication is too far behind to decide. */
    OptionalLong count(List<SourceChange> changes) throws InterruptedException {
        List<Suspect> suspects = differingFromTarget(changes);
        long foreign = 0;
        for (int round = 0; round < ROUNDS_MAX && !suspects.isEmpty(); round++) {
            ReverseBacklog start = ReverseBacklog.read(groups, table, capture);
            if (!awaitPassed(start)) {
                return OptionalLong.empty();
            }
            List<Suspect> differing = differingNow(suspects);
            Set<Bytes> unchanged = unchangedSince(start, differing);
            foreign += unchanged.size();
            suspects = differing.stream()
                    .filter(suspect -> !unchanged.contains(suspect.position()))
                    .toList();
        }
        return OptionalLong.of(foreign);
    }

    private List<Suspect> differingFromTarget(List<SourceChange> changes) throws InterruptedException {
        Map<Bytes, SourceChange> last = new LinkedHashMap<>();
        changes.forEach(change -> last.put(transfer.keys().position(change.key()), change));
        List<Suspect> suspects = new ArrayList<>();
        for (List<SourceChange> chunk : Chunks.forReads(List.copyOf(last.values()), ForeignWriteDetector::bytes)) {
            List<Item> present =
                    transfer.target().get(chunk.stream().map(SourceChange::key).toList());
            for (int i = 0; i < chunk.size(); i++) {
                SourceChange change = chunk.get(i);
                if (!ItemEquality.equal(change.newImage(), present.get(i))) {
                    suspects.add(new Suspect(transfer.keys().position(change.key()), bytes(change)));
                }
            }
        }
        return suspects;
    }

    private static long bytes(SourceChange change) {
        return Chunks.sizeOf(change.newImage() == null ? change.key() : change.newImage());
    }

    private boolean awaitPassed(ReverseBacklog start) throws InterruptedException {
        long endMillis = scheduler.nowMillis() + WAIT_MAX_MILLIS;
        for (ReverseBacklog now = start; !now.hasPassed(start); now = ReverseBacklog.read(groups, table, capture)) {
            if (scheduler.nowMillis() >= endMillis) {
                return false;
            }
            Pause.await(scheduler, POLL_MILLIS);
        }
        return true;
    }

    private List<Suspect> differingNow(List<Suspect> suspects) throws InterruptedException {
        List<Suspect> differing = new ArrayList<>();
        for (List<Suspect> chunk : Chunks.forReads(suspects, Suspect::bytes)) {
            List<Item> keys = chunk.stream()
                    .map(suspect -> transfer.keys().key(suspect.position()))
                    .toList();
            Map<Bytes, Item> source = transfer.source()
                    .get(keys, (items, sequence) -> transfer.keys().byPosition(items));
            List<Item> target = transfer.target().get(keys);
            IntStream.range(0, keys.size())
                    .filter(i -> !ItemEquality.equal(source.get(chunk.get(i).position()), target.get(i)))
                    .forEach(i -> differing.add(chunk.get(i)));
        }
        return differing;
    }

    /** Comparing values would not do, because an item can change and change back. */
    private Set<Bytes> unchangedSince(ReverseBacklog start, List<Suspect> suspects) throws InterruptedException {
        Map<Integer, List<Bytes>> byGroup = suspects.stream()
                .map(Suspect::position)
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
