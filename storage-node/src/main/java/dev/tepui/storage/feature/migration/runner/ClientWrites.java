package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Expiry;
import dev.tepui.storage.model.item.Item;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Separates the writes of the source's clients from the deletions by its time to live (TTL). Those never stop, so they
 * neither delay a cutover nor count as foreign writes.
 *
 * <p>A global table marks such a deletion only in the region that made it. An unmarked deletion is therefore a client's
 * write only if the item existed and had not expired, according to its previous change or to the target.
 *
 * @param expiryAttribute the target's TTL attribute; null if it has none
 */
record ClientWrites(TargetItems target, ItemKeys keys, String expiryAttribute) {
    /** Record times are rounded down to seconds. */
    private static final long RECORD_TIME_PRECISION_SECONDS = 1;

    /** Keeps the order of the changes. Call it before they are applied. Blocks. */
    List<SourceChange> among(List<SourceChange> changes) throws InterruptedException {
        List<SourceChange> unmarked =
                changes.stream().filter(change -> !change.isExpiry()).toList();
        if (expiryAttribute == null) {
            return unmarked;
        }
        List<SourceChange> writes = new ArrayList<>();
        Map<Bytes, SourceChange> latest = new HashMap<>();
        for (List<SourceChange> chunk : Chunks.forReads(unmarked, change -> Chunks.sizeOf(change.key()))) {
            List<Item> deleted = chunk.stream()
                    .filter(change -> change.newImage() == null)
                    .map(SourceChange::key)
                    .toList();
            var items = (deleted.isEmpty() ? List.<Item>of() : target.get(deleted)).iterator();
            for (SourceChange change : chunk) {
                SourceChange previous = latest.put(keys.position(change.key()), change);
                Item stored = change.newImage() == null ? items.next() : null;
                if (change.newImage() != null
                        || isLive(previous == null ? stored : previous.newImage(), change.atMillis())) {
                    writes.add(change);
                }
            }
        }
        return writes;
    }

    private boolean isLive(Item itemOrNull, long atMillis) {
        return itemOrNull != null
                && !(itemOrNull.get(expiryAttribute) instanceof AttributeValue.N expiry
                        && Expiry.isDue(
                                Expiry.seconds(expiry.value()), atMillis / 1_000 + RECORD_TIME_PRECISION_SECONDS));
    }
}
