package dev.tepui.operator.nodeclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.BackupState;
import dev.tepui.admin.Bodies;
import dev.tepui.admin.KeptState;
import dev.tepui.admin.MigrationState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.PoolMembers;
import dev.tepui.admin.Quotas;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.SweepSettings;
import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.IndexState;
import dev.tepui.admin.TenantEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.StreamSupport;

/**
 * An in-memory fake of a pool's storage nodes. Tests read and set its fields. {@link #failCall} makes the n-th call,
 * counted from 1 over all methods, fail as unreachable.
 */
public final class FakeNodeClient implements NodeClient {
    /** The pool ID with which each host is bootstrapped; absent if it is not. */
    public final Map<String, String> formed = new TreeMap<>();
    /** The hosts that do not respond. */
    public final List<String> silent = new ArrayList<>();
    /** The catalogue. */
    public final Map<String, TableState> tables = new TreeMap<>();
    /** The backups, by the resource that requested them. */
    public final Map<String, BackupState> backups = new TreeMap<>();

    public SweepSettings sweepSettings = new SweepSettings(1_000_000, false);
    public Quotas quotas = new Quotas(0, 0, 0, 0);
    /** Method and subject of every call, in order. */
    public final List<String> calls = new ArrayList<>();
    /** The number of the call that fails as unreachable. */
    public OptionalInt failCall = OptionalInt.empty();

    @Override
    public NodeResponse<TableState> checkFence(PoolAccess pool, String tableName, Optional<String> fence) {
        return table(pool, tableName);
    }

    @Override
    public Map<String, NodeResponse<NodeStatus>> statuses(PoolAccess pool) {
        boolean fails = fails("statuses");
        Map<String, NodeResponse<NodeStatus>> responses = new LinkedHashMap<>();
        for (String host : pool.hosts()) {
            responses.put(
                    host,
                    fails || silent.contains(host)
                            ? new NodeResponse.Unreachable<>(host)
                            : new NodeResponse.Ok<>(status(host)));
        }
        return responses;
    }

    @Override
    public NodeResponse<Void> bootstrap(PoolAccess pool, String host, String poolId) {
        if (fails("form " + host) || silent.contains(host)) {
            return new NodeResponse.Unreachable<>(host);
        }
        String id = formed.computeIfAbsent(host, absent -> poolId);
        return id.equals(poolId) ? new NodeResponse.Ok<>(null) : new NodeResponse.Conflict<>("formed as " + id);
    }

    @Override
    public NodeResponse<Void> recover(PoolAccess pool, String host, RecoveryPlan plan) {
        return fails("recover " + host) ? new NodeResponse.Unreachable<>(host) : new NodeResponse.Ok<>(null);
    }

    @Override
    public NodeResponse<Void> rejectEntry(PoolAccess pool, String host, String token) {
        return fails("rejectEntry " + host) ? new NodeResponse.Unreachable<>(host) : new NodeResponse.Ok<>(null);
    }

    @Override
    public NodeResponse<Void> verify(PoolAccess pool, String host, Instant since) {
        return fails("verify " + host) ? new NodeResponse.Unreachable<>(host) : new NodeResponse.Ok<>(null);
    }

    @Override
    public NodeResponse<TableState> table(PoolAccess pool, String name) {
        if (fails("table " + name)) {
            return new NodeResponse.Unreachable<>("nobody");
        }
        TableState state = tables.get(name);
        return state == null ? new NodeResponse.NotFound<>() : new NodeResponse.Ok<>(state);
    }

    @Override
    public NodeResponse<List<TableState>> tables(PoolAccess pool) {
        return fails("tables")
                ? new NodeResponse.Unreachable<>("nobody")
                : new NodeResponse.Ok<>(List.copyOf(tables.values()));
    }

    @Override
    public NodeResponse<TableState> putTable(PoolAccess pool, TableDeclaration table) {
        String name = table.name();
        TableOwner owner = table.owner();
        ObjectNode definition = table.definition();
        if (fails("put " + name)) {
            return new NodeResponse.Unreachable<>("nobody");
        }
        TableState before = tables.get(name);
        boolean foreign = before != null && !owner.resource().equals(before.resource());
        if (foreign && !owner.takes().equals(Optional.of(before.id()))) {
            return new NodeResponse.Conflict<>("Table already exists: " + name);
        }
        List<IndexState> indexes = indexes(
                before == null ? List.of() : before.globalSecondaryIndexes(),
                definition.path("GlobalSecondaryIndexes"));
        List<IndexState> vectors =
                indexes(before == null ? List.of() : before.vectorIndexes(), definition.path("VectorIndexes"));
        TableState state = new TableState(
                name,
                before == null ? "id-" + name : before.id(),
                before == null
                                && (!indexes.isEmpty()
                                        || !vectors.isEmpty()
                                        || table.restoreFrom().isPresent())
                        ? "CREATING"
                        : TableState.ACTIVE,
                owner.resource(),
                definition,
                "arn:" + name,
                before == null ? 1_764_000_000.5 : before.createdAt(),
                before == null ? 0 : before.itemCount(),
                before == null ? 0 : before.sizeBytes(),
                null,
                null,
                indexes,
                vectors,
                null,
                table.streamSinks().map(FakeNodeClient::starting).orElse(List.of()),
                table.autoscaling()
                        .map(new ObjectMapper()::<ObjectNode>valueToTree)
                        .orElse(null),
                before == null ? List.of() : before.scaledUnits(),
                null,
                table.restoreFrom()
                        .map(source -> new TableState.Restore(
                                null, source.path("backupArn").asText(null), null, 0, null, null))
                        .orElse(null),
                before == null ? null : before.restoreInPlace(),
                null,
                migration(before == null ? null : before.migration(), table.migration()),
                null,
                definition.path("Replicas").findValuesAsText("RegionName").stream()
                        .map(region -> new TableState.Replica(region, "CREATING", null, null, null))
                        .toList());
        tables.put(name, state);
        return new NodeResponse.Ok<>(state);
    }

    @Override
    public NodeResponse<TableState> restoreInPlace(
            PoolAccess pool, String tableName, String tableId, ObjectNode source) {
        return table(pool, tableName);
    }

    @Override
    public NodeResponse<TableState> cancelRestoreInPlace(PoolAccess pool, String tableName) {
        return table(pool, tableName);
    }

    /** Returns the previous indexes, with undeclared ones marked as deleting, plus the new ones. */
    private static List<IndexState> indexes(List<IndexState> before, JsonNode definitions) {
        Map<String, IndexState> indexes = new LinkedHashMap<>();
        List<String> wanted = definitions.findValuesAsText("IndexName");
        before.forEach(index -> indexes.put(
                index.name(), wanted.contains(index.name()) ? index : index(index.name(), TableState.DELETING)));
        wanted.forEach(name -> indexes.putIfAbsent(name, index(name, "CREATING")));
        return List.copyOf(indexes.values());
    }

    private static IndexState index(String name, String status) {
        return new IndexState(name, status, false, null, false, 0, 0, 0, "arn:index/" + name, null);
    }

    @Override
    public NodeResponse<RecoveryState> recovery(PoolAccess pool, Optional<String> table) {
        return new NodeResponse.NotFound<>();
    }

    @Override
    public NodeResponse<RecoveryState> putRecovery(PoolAccess pool, List<String> lostPools, List<String> skip) {
        return new NodeResponse.NotFound<>();
    }

    @Override
    public NodeResponse<Void> removePlaceholder(PoolAccess pool, String tableName) {
        return new NodeResponse.NotFound<>();
    }

    @Override
    public NodeResponse<Void> reopenPlaceholder(PoolAccess pool, String tableName) {
        return new NodeResponse.NotFound<>();
    }

    @Override
    public NodeResponse<Void> putMembers(PoolAccess pool, PoolMembers members) {
        return fails("members " + members) ? new NodeResponse.Unreachable<>("nobody") : new NodeResponse.Ok<>(null);
    }

    @Override
    public NodeResponse<SweepSettings> putSweepSettings(PoolAccess pool, SweepSettings settings) {
        if (fails("sweeps " + settings)) {
            return new NodeResponse.Unreachable<>("nobody");
        }
        sweepSettings = settings;
        return new NodeResponse.Ok<>(settings);
    }

    @Override
    public NodeResponse<Quotas> putQuotas(PoolAccess pool, Quotas wanted) {
        if (fails("quotas " + wanted)) {
            return new NodeResponse.Unreachable<>("nobody");
        }
        quotas = wanted;
        return new NodeResponse.Ok<>(wanted);
    }

    @Override
    public NodeResponse<TableState> deleteTable(PoolAccess pool, String name, String resource, boolean discardsWrites) {
        if (fails("delete " + name)) {
            return new NodeResponse.Unreachable<>("nobody");
        }
        TableState removed = tables.remove(name);
        return removed == null ? new NodeResponse.NotFound<>() : new NodeResponse.Ok<>(removed);
    }

    @Override
    public NodeResponse<List<BackupState>> backups(PoolAccess pool) {
        return fails("backups")
                ? new NodeResponse.Unreachable<>("nobody")
                : new NodeResponse.Ok<>(List.copyOf(backups.values()));
    }

    @Override
    public NodeResponse<BackupState> createBackup(PoolAccess pool, String tableName, String name, String resource) {
        if (fails("back up " + tableName)) {
            return new NodeResponse.Unreachable<>("nobody");
        }
        if (!tables.containsKey(tableName)) {
            return new NodeResponse.NotFound<>();
        }
        return new NodeResponse.Ok<>(backups.computeIfAbsent(resource, absent -> creating(tableName, name, resource)));
    }

    private static BackupState creating(String tableName, String name, String resource) {
        String id = "01764000000125-0a1b2c3d";
        String table = "arn:aws:dynamodb:local:000000000000:table/" + tableName;
        String arn = table + "/backup/" + id;
        return new BackupState(
                id,
                arn,
                name,
                "USER",
                "CREATING",
                tableName,
                table,
                1_764_000_000.125,
                null,
                null,
                0,
                0,
                resource,
                null);
    }

    @Override
    public NodeResponse<Void> deleteBackup(PoolAccess pool, String id) {
        if (fails("delete backup " + id)) {
            return new NodeResponse.Unreachable<>("nobody");
        }
        return backups.values().removeIf(backup -> id.equals(backup.id()))
                ? new NodeResponse.Ok<>(null)
                : new NodeResponse.NotFound<>();
    }

    /** The phase does not change, because a real pool needs time for that too. */
    private static MigrationState migration(MigrationState before, Optional<JsonNode> declared) {
        if (declared.isEmpty()) {
            return before;
        }
        ObjectMapper json = new ObjectMapper();
        ObjectNode state = before == null ? json.createObjectNode().put("phase", "Starting") : json.valueToTree(before);
        if (declared.get().has("source")) {
            state.put("removed", false).put("awaitsLateChanges", false).set("definition", declared.get());
        } else if (before == null || declared.get().has(MigrationState.DISCARD_LATE_CHANGES)) {
            return null;
        } else if (before.writable()) {
            state.put("removed", true).put("awaitsLateChanges", true);
        } else {
            state.put("removed", true)
                    .putObject("problem")
                    .put("reason", "MigrationRemoved")
                    .put("message", "Restore spec.migration to resume.");
        }
        return json.convertValue(state, MigrationState.class);
    }

    private static List<TableState.Sink> starting(ArrayNode sinks) {
        return StreamSupport.stream(sinks.spliterator(), false)
                .map(sink -> new TableState.Sink((ObjectNode) sink, "STARTING", 0, null, null))
                .toList();
    }

    private NodeStatus status(String host) {
        String id = formed.get(host);
        return new NodeStatus(
                host,
                "a",
                "default",
                id != null,
                id,
                id != null,
                "0.1.0",
                null,
                null,
                sweepSettings,
                quotas,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                null,
                null,
                null);
    }

    private boolean fails(String call) {
        calls.add(call);
        return failCall.isPresent() && failCall.getAsInt() == calls.size();
    }

    @Override
    public NodeResponse<Void> keep(PoolAccess pool, KeptState.Request request) {
        return new NodeResponse.Conflict<>("this pool keeps nothing");
    }

    @Override
    public NodeResponse<List<KeptState>> kept(PoolAccess pool) {
        return new NodeResponse.Ok<>(List.of());
    }

    @Override
    public NodeResponse<List<KeptState>> keptOfAllAccounts(PoolAccess pool) {
        return kept(pool);
    }

    @Override
    public NodeResponse<Void> undo(PoolAccess pool, String id, String resource) {
        return new NodeResponse.NotFound<>();
    }

    @Override
    public NodeResponse<Void> purge(PoolAccess pool, String id) {
        return new NodeResponse.NotFound<>();
    }

    @Override
    public NodeResponse<List<TenantEntry.Holding>> accounts(PoolAccess pool) {
        throw new UnsupportedOperationException("this pool is not shared");
    }

    @Override
    public NodeResponse<Void> putAccount(PoolAccess pool, TenantEntry tenant) {
        throw new UnsupportedOperationException("this pool is not shared");
    }

    @Override
    public NodeResponse<Void> deleteAccount(PoolAccess pool, String account) {
        throw new UnsupportedOperationException("this pool is not shared");
    }

    @Override
    public NodeResponse<Bodies.CloneGrant> grantClone(PoolAccess pool, Bodies.CloneRequest clone) {
        return new NodeResponse.NotFound<>();
    }
}
