package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.model.expression.Comparison;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a copy and a verification work with.
 *
 * @param sourceCheck throws if the source has been replaced by another table
 */
record Transfer(
        SourceReader source,
        Runnable sourceCheck,
        TargetItems target,
        StreamApplier stream,
        ItemKeys keys,
        PagePermits permits,
        PoolTime poolTime) {
    /** Returns the last change of each item, unless the target's item equals its image. Blocks. */
    List<SourceChange> differingFromTarget(List<SourceChange> changes) throws InterruptedException {
        Map<Bytes, SourceChange> last = new LinkedHashMap<>();
        changes.forEach(change -> last.put(keys.position(change.key()), change));
        List<SourceChange> differing = new ArrayList<>();
        for (List<SourceChange> chunk : Chunks.ofChanges(List.copyOf(last.values()))) {
            List<Item> present =
                    target.get(chunk.stream().map(SourceChange::key).toList());
            for (int i = 0; i < chunk.size(); i++) {
                if (!Comparison.equalItems(chunk.get(i).newImage(), present.get(i))) {
                    differing.add(chunk.get(i));
                }
            }
        }
        return differing;
    }
}
