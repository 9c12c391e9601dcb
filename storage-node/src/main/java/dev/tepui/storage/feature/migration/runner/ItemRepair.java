package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.session.MigrationWrite;
import dev.tepui.storage.model.expression.Comparison;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads items that seem to differ again, and makes the target equal to the source. Thread-safe. Blocking. */
record ItemRepair(Transfer transfer, Workers workers) {
    /**
     * An item that may differ.
     *
     * @param bytes its size when it was seen
     */
    record Suspect(Bytes position, long bytes) {}

    /** Returns the number of items that differed, except those whose change was only in flight on the stream. */
    long repair(List<Suspect> suspects) throws InterruptedException {
        try (StreamApplier.Watch watch =
                transfer.stream().watch(suspects.stream().map(Suspect::position).toList())) {
            List<Bytes> repaired = new ArrayList<>();
            for (List<Suspect> chunk : Chunks.forReads(suspects, Suspect::bytes)) {
                repaired.addAll(workers.retry(() -> repairChunk(chunk)));
            }
            if (repaired.stream().anyMatch(watch::isUnchanged)) {
                transfer.stream().awaitApplied(transfer.poolTime().timestampMillis());
            }
            return repaired.stream().filter(watch::isUnchanged).count();
        }
    }

    private List<Bytes> repairChunk(List<Suspect> chunk) throws InterruptedException {
        List<Item> keys = chunk.stream()
                .map(suspect -> transfer.keys().key(suspect.position()))
                .toList();
        return transfer.source().get(keys, (items, sequence) -> {
            Map<Bytes, Item> source = transfer.keys().byPosition(items);
            List<Item> target = transfer.target().get(keys);
            List<Bytes> differing = new ArrayList<>();
            List<MigrationWrite> writes = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                Item wanted = source.get(chunk.get(i).position());
                if (!Comparison.equalItems(wanted, target.get(i))) {
                    differing.add(chunk.get(i).position());
                    writes.add(
                            wanted == null
                                    ? MigrationWrite.delete(keys.get(i), sequence)
                                    : MigrationWrite.put(wanted, sequence));
                }
            }
            if (!writes.isEmpty()) {
                // A source that was deleted and recreated must not empty what may be the only copy.
                transfer.sourceCheck().run();
                transfer.target().write(writes);
            }
            return differing;
        });
    }
}
