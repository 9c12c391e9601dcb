package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.PLAIN;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.SharedSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sample catalogue messages for global table replicas. */
final class ReplicaJoinMessages {
    private static final TableReplicas REPLICAS = new TableReplicas(
            new VersioningSettings(9, "eu-west-1"),
            false,
            true,
            false,
            true,
            true,
            new TableReplicas.Settings(
                    new VersionTimestamp(1_764_000_000_125L, 2, "us-east-1"), SharedSettings.of(PLAIN)),
            List.of(
                    new TableReplica("us-east-1", "their-id", true, TableReplica.Status.ACTIVE, null),
                    new TableReplica("us-west-2", null, false, TableReplica.Status.CREATION_FAILED, "no")),
            new TombstoneWatermark(
                    new TreeMap<>(Map.of("their-id", 1_764_000_000_000L)),
                    1_763_900_000_000L,
                    0,
                    new TreeSet<>(List.of("an-earlier-id"))));

    private ReplicaJoinMessages() {}

    static void add(Map<String, Object> all) {
        TableDefinition shared = PLAIN.withReplicas(List.of("us-east-1", "us-west-2"));
        all.put("request-declare-table-with-replicas", declare(shared));
        all.put("request-declare-table-with-replicas-and-policies", declare(shared.with(ResourcePolicies.NONE)));
        all.put("request-declare-table-without-replicas", declare(PLAIN.withReplicas(List.of())));
        all.put(
                "request-change-replica",
                request(new Command.ChangeTable("orders", TableChange.of(new ReplicaChange("us-east-1", true)), 1)));
        all.put("request-begin-stamps", request(new Command.BeginStamps(7, "eu-west-1")));
        all.put(
                "request-replace-replicas",
                request(new Command.ReplaceReplicas(7, REPLICAS.without("us-west-2"), REPLICAS)));
        all.put("request-replace-no-replicas", request(new Command.ReplaceReplicas(7, TableReplicas.NONE, REPLICAS)));
        all.put(
                "reply-table-with-replicas",
                new Reply.TableIs(
                        new Table(3, "an-id", shared, Table.Status.ACTIVE, "a-resource", 1).withStored(REPLICAS)));
    }

    private static Request declare(TableDefinition definition) {
        return request(new Command.DeclareTable(definition, null, "a-resource", "an-id", 1));
    }
}
