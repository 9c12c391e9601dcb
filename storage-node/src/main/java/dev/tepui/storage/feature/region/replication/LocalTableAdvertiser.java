package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionHandshake.Link;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.SharedRestore;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds the description of this region's tables for handshakes with other regions. It uses only the catalogue, so any
 * node can build it.
 */
record LocalTableAdvertiser(String here, Catalogue catalogue) {
    /** Returns whether a table has replica state or requests replicas. */
    static boolean isShared(Table table) {
        return !table.definition().replicas().isEmpty()
                || !table.consumers().replicas().equals(TableReplicas.NONE);
    }

    /**
     * Builds the handshake.
     *
     * @param asked the names of additional tables that the other region has asked about
     */
    RegionHandshake handshake(Set<String> asked, long nowMillis) {
        List<Table> tables = catalogue.tables().values().stream()
                .filter(table -> table.status() != Table.Status.DELETING)
                .filter(table -> isShared(table) || asked.contains(table.name()))
                .toList();
        return new RegionHandshake(
                here,
                nowMillis,
                tables.stream().map(LocalTableAdvertiser::shared).toList(),
                catalogue.poolVersion(),
                tables.stream().flatMap(table -> restores(table).stream()).toList(),
                catalogue.allTables().stream()
                        .filter(table -> catalogue.keeps(table) && isShared(table))
                        .map(Table::id)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private List<SharedRestore> restores(Table table) {
        List<SharedRestore> restores = new ArrayList<>();
        if (table.generation().restore() != null) {
            restores.add(restore(table, null, true));
        }
        Table staged = catalogue.stagedFor(table);
        if (staged != null) {
            // A region that has switched already takes the table's settings from this generation.
            TableReplicas replicas = staged.consumers()
                    .replicas()
                    .with(table.consumers().replicas().settings());
            restores.add(restore(staged, shared(staged.withStored(replicas)), Generations.isReady(staged, table)));
        }
        return restores;
    }

    private static SharedRestore restore(Table table, SharedTable staged, boolean isReady) {
        Generation generation = table.generation();
        return new SharedRestore(
                table.name(),
                generation.restore().id(),
                generation.restore().requestedFor(),
                generation.replaces(),
                staged,
                isReady);
    }

    static SharedTable shared(Table table) {
        TableReplicas replicas = table.consumers().replicas();
        Map<String, Link> links = new TreeMap<>();
        table.definition().replicas().forEach(region -> links.put(region, new Link(null, false)));
        for (TableReplica replica : replicas.all()) {
            if (replica.isJoined() || links.containsKey(replica.region())) {
                links.put(replica.region(), new Link(replica.tableId(), replica.isCopied()));
            }
        }
        return new SharedTable(
                table.name(),
                table.id(),
                KeySchemaFingerprint.of(table.definition()),
                replicas.hasFirstItems(),
                table.status() == Table.Status.ACTIVE,
                replicas.watermark().parted(),
                links,
                replicas.settings() == null ? null : announced(replicas.settings()));
    }

    private static RegionHandshake.Settings announced(TableReplicas.Settings settings) {
        JsonText out = new JsonText();
        TableDefinitionJson.write(out, settings.wanted().definition());
        return new RegionHandshake.Settings(
                settings.stamp(),
                new String(out.toBytes(), StandardCharsets.UTF_8),
                settings.versions(),
                settings.rejection());
    }
}
