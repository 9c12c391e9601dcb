package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Simulates only the join protocol, on the catalogues of several regions with one table. */
final class JoinSimulation {
    static final String TABLE = "orders";
    private static final long STEP_MILLIS = 1_000;

    private final Set<String> regions;
    private final Map<String, Table> tables = new TreeMap<>();
    /** For each region, the tables in which the histories of its items began. */
    private final Map<String, Set<String>> origins = new HashMap<>();

    private final Map<String, Map<String, RegionHandshake>> heard = new HashMap<>();
    private final Map<String, Map<String, Long>> heardAt = new HashMap<>();
    private final Set<Set<String>> cut = new HashSet<>();
    private final Set<String> unknownPeers = new HashSet<>();

    /** The regions whose groups currently send nothing. */
    private final Set<String> slow = new HashSet<>();

    private long nowMillis = 1_764_000_000_000L;
    private int ids;

    JoinSimulation(String... regions) {
        this.regions = Set.of(regions);
    }

    /** Creates an active standalone table, with or without items. */
    void createSingle(String region, boolean hasItems) {
        create(region, KeyType.S, List.of());
        if (hasItems) {
            write(region);
        }
    }

    /** A table that names other regions from its birth, and whose items come from a backup. */
    void restore(String region, List<String> names) {
        create(region, KeyType.S, names);
        write(region);
    }

    /** Gives a table items, unless it has some. */
    void write(String region) {
        if (origins(region).isEmpty()) {
            origins(region).add(tables.get(region).id());
        }
    }

    Set<String> origins(String region) {
        return origins.get(region);
    }

    /** Whether a table has accepted no other one, and none has accepted it. */
    boolean isAlone(String region) {
        return tables.keySet().stream().noneMatch(other -> sendsTo(region, other) || sendsTo(other, region));
    }

    private boolean sendsTo(String region, String other) {
        TableReplica replica = replica(region, other);
        return replica != null && tables.containsKey(other) && table(other).id().equals(replica.tableId());
    }

    /** Creates a table that lists other regions from the start. */
    void create(String region, KeyType key, List<String> names) {
        String id = region + "-" + ++ids;
        tables.put(
                region,
                new Table(1, id, definition(key, names), Table.Status.CREATING, null, nowMillis).activatedIfReady());
        origins.put(region, new HashSet<>());
    }

    static TableDefinition definition(KeyType key, List<String> names) {
        return new TableDefinition(
                        TABLE,
                        List.of(new AttributeDefinition("id", key)),
                        List.of(new KeyElement("id", Role.HASH)),
                        List.of(),
                        List.of(),
                        BillingMode.PAY_PER_REQUEST,
                        null,
                        Options.NONE)
                .withReplicas(names)
                .ofExisting();
    }

    void name(String region, List<String> names) {
        Table table = tables.get(region);
        tables.put(
                region,
                settled(table.with(table.definition().withReplicas(names).ofExisting(), nowMillis, 100)));
    }

    void delete(String region) {
        tables.remove(region);
    }

    void cut(String one, String other) {
        cut.add(Set.of(one, other));
    }

    /** Removes the region from every pool's peers. */
    void removePeer(String region) {
        unknownPeers.add(region);
    }

    void mend() {
        cut.clear();
        unknownPeers.clear();
        slow.clear();
    }

    void sendNothing(String region) {
        slow.add(region);
    }

    /** Simulates a failover of the catalogue, which discards the handshake state. */
    void changeLeader(String region) {
        heard.remove(region);
        heardAt.remove(region);
    }

    Table table(String region) {
        return tables.get(region);
    }

    TableReplica replica(String region, String of) {
        return tables.get(region).consumers().replicas().find(of);
    }

    /** Runs one second of every region's leader. */
    void round() {
        nowMillis += STEP_MILLIS;
        for (String region : new TreeMap<>(tables).keySet()) {
            round(region);
        }
    }

    void rounds(int count) {
        for (int i = 0; i < count; i++) {
            round();
        }
    }

    void round(String region) {
        Table table = tables.get(region);
        Map<String, RemoteReplicaView> others = listen(region);
        TableReplicas present = table.consumers().replicas();
        if (present.isEnding()) {
            tables.put(region, table.with(present.ended()));
            return;
        }
        if (present.versioning() == null && !table.definition().replicas().isEmpty()) {
            tables.put(
                    region,
                    settled(table.with(present.withVersioning(new VersioningSettings(9, region), table.definition()))));
            return;
        }
        Set<String> copied = present.joined().stream()
                .map(TableReplica::region)
                .filter(other -> !slow.contains(region) && !cut.contains(Set.of(region, other)))
                .filter(other -> origins(region).isEmpty() || isSentTo(region, other))
                .collect(Collectors.toSet());
        Boolean hasItems = ReplicaJoinPlanner.needsItemCheck(table, others)
                ? Boolean.valueOf(!origins(region).isEmpty())
                : null;
        TableReplicas after = new ReplicaJoinPlanner(region, table, hasItems, others, copied, Map.of()).next();
        for (TableReplica replica : present.all()) {
            if (replica.status() == TableReplica.Status.DELETING && copied.contains(replica.region())) {
                after = after.without(replica.region());
            }
        }
        tables.put(region, settled(table.with(after)));
    }

    /** Sends the items, which the receiver takes only from a region that it has joined. */
    private boolean isSentTo(String region, String other) {
        TableReplica back = sendsTo(region, other) ? replica(other, region) : null;
        if (back == null || !back.isJoined()) {
            return false;
        }
        origins(other).addAll(origins(region));
        return true;
    }

    private static Table settled(Table table) {
        return table.withConsumersSettled(table.consumers().version());
    }

    private Map<String, RemoteReplicaView> listen(String region) {
        Map<String, RegionHandshake> last = heard.computeIfAbsent(region, first -> new HashMap<>());
        Map<String, Long> lastAt = heardAt.computeIfAbsent(region, first -> new HashMap<>());
        Map<String, RemoteReplicaView> others = new HashMap<>();
        for (String other : regions) {
            if (other.equals(region) || unknownPeers.contains(other)) {
                continue;
            }
            if (!cut.contains(Set.of(region, other))) {
                last.put(other, handshake(other));
                lastAt.put(other, nowMillis);
            }
            long since = lastAt.computeIfAbsent(other, first -> nowMillis);
            RegionHandshake reported = last.get(other);
            others.put(
                    other,
                    new RemoteReplicaView(
                            true,
                            reported != null,
                            reported == null
                                    ? null
                                    : reported.tables().stream().findFirst().orElse(null),
                            nowMillis - since));
        }
        return others;
    }

    private RegionHandshake handshake(String region) {
        TreeMap<String, Table> all = new TreeMap<>();
        if (tables.containsKey(region)) {
            all.put(TABLE, tables.get(region));
        }
        return new LocalTableAdvertiser(region, new Catalogue(1, all)).handshake(Set.of(TABLE), nowMillis);
    }
}
