package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Reads the current versions of a table's items from the groups that own them now. */
record CurrentVersionReader(Groups groups, int table) {
    /** Size limit of one group's response. A receiver must have room for several. */
    private static final int MAX_BYTES = 512 << 10;

    /**
     * Returns the versions by position (hash and key), with null for an unknown item. Positions other than the first
     * may be omitted; request those again.
     */
    CompletionStage<Map<Bytes, RegionalItem>> of(List<Bytes> places) {
        GroupLayout layout = groups.layout();
        Map<Bytes, RegionalItem> found = new HashMap<>();
        CompletionStage<Boolean> whole = CompletableFuture.completedFuture(true);
        Map<Integer, List<Bytes>> byGroup = places.stream()
                .collect(Collectors.groupingBy(
                        place -> layout.groupOf(KeyCodec.Key.at(place).hash())));
        for (Map.Entry<Integer, List<Bytes>> part : byGroup.entrySet()) {
            Read read = new Read.GetVersions(table, part.getValue(), MAX_BYTES);
            whole = whole.thenCombine(
                    groups.read(part.getKey(), read, true),
                    (complete, reply) -> tryAdd(found, part.getValue(), reply) && complete);
        }
        return whole.thenCompose(complete -> complete
                ? CompletableFuture.completedFuture(found)
                : groups.layoutAfter(layout).thenCompose(split -> of(places)));
    }

    /** Adds the reply's versions to {@code found}. Returns false if the group has split. */
    private static boolean tryAdd(Map<Bytes, RegionalItem> found, List<Bytes> places, ReadReply reply) {
        switch (reply) {
            case ReadReply.VersionsAre are -> {
                for (int i = 0; i < are.versions().size(); i++) {
                    found.put(places.get(i), are.versions().get(i));
                }
            }
            case ReadReply.NoSuchTable gone -> places.forEach(place -> found.put(place, null));
            case ReadReply.Moved moved -> {
                return false;
            }
            default -> throw new IllegalStateException("unexpected reply from a group: " + reply);
        }
        return true;
    }
}
