package dev.tepui.storage.admin;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.comparison.Difference;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.LocalGroups;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lists the keys on which the replicas of this member's groups have last differed. Keys may be personal data, so they
 * are neither logged nor part of the status.
 */
public record DifferenceAdmin(LocalGroups locals, Supplier<List<Replica.Status>> replicas) {
    /**
     * One key.
     *
     * @param table null unless the key is that of an existing table's item
     * @param key the stored key without the group, percent-encoded
     * @param voters see {@link Difference}
     */
    record Entry(int group, String family, String table, String key, List<String> voters) {}

    /** Adds the route. */
    public void register(AdminRoutes routes) {
        routes.addPoolRoute(
                "GET /v1/differences",
                request ->
                        CompletableFuture.completedFuture(AdminResponse.json(200, Map.of("differences", entries()))));
    }

    private List<Entry> entries() {
        return replicas.get().stream()
                .map(Replica.Status::group)
                .flatMap(group -> locals.comparison(group).stream()
                        .flatMap(replica -> replica.state().differences().stream())
                        .map(difference -> describe(group, difference)))
                .toList();
    }

    private Entry describe(int group, Difference difference) {
        StateKey key = difference.key();
        String text = new String(key.key().array(), StandardCharsets.ISO_8859_1);
        return new Entry(
                group,
                key.family(),
                tableOf(key),
                URLEncoder.encode(text, StandardCharsets.ISO_8859_1),
                difference.voters());
    }

    private String tableOf(StateKey key) {
        if (!key.family().equals(Family.ITEMS.diskName())) {
            return null;
        }
        int number = new BinaryReader(key.key().array()).getInt();
        return locals.catalogue().allTables().stream()
                .filter(table -> table.number() == number)
                .map(Table::name)
                .findFirst()
                .orElse(null);
    }
}
