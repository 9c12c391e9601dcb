package dev.tepui.e2e.bench.run;

import java.time.Duration;
import java.util.List;

/**
 * A benchmark profile: what to measure and for how long.
 *
 * @param subject the comparison to run
 * @param warmUp the warm-up before each workload
 * @param measured the duration of each measurement
 * @param steady the duration of measurements of tail latency
 * @param connections the connection counts of the closed loops, ascending
 * @param items the items per table, a power of ten from 1,000 upward; several values if table sizes are compared
 */
public record Size(
        Subject subject,
        WarmUp warmUp,
        Duration measured,
        Duration steady,
        List<Integer> connections,
        List<Long> items) {
    /** The comparison that a benchmark runs. */
    public enum Subject {
        /** All benchmarked systems against each other. */
        SYSTEMS,
        /** Like {@link #SYSTEMS}, but only workloads that have a performance target. */
        TARGETS,
        /** Tepui against etcd and dynalite. */
        PEERS,
        /** Only the three members of {@link #PEERS}: Tepui against its variants and etcd. */
        VARIANTS,
        /** Writes with change consumers against writes without. */
        DELIVERIES,
        /** Writes with each kind of stream sink against writes without. */
        SINKS,
        /** A small client beside other tables' load and background work, against the client alone. */
        ISOLATION,
        /** A large table on disks with latency: Tepui against its variants and PostgreSQL. */
        DISKS,
        /** Writes to many groups against writes to one. */
        GROUPS,
        /** One target at increasing table sizes. */
        ITEMS,
        /** Three cells against one. */
        CELLS,
        /** Thousands of tables against one. */
        TABLES,
        /** A shared pool with hundreds of namespaces against one with a few. */
        TENANTS,
        /** Operations on a large table against the same on a smaller one. */
        DATA,
        /** Transactions against single writes. */
        TRANSACTIONS,
        /** Reads against the writes that precede them. */
        FRESHNESS,
        /** Backups and restores against writing the same number of items. */
        BACKUPS,
        /** Jobs on whole tables against PostgreSQL. */
        JOBS,
        /** The jobs that copy a table item by item, against PostgreSQL. */
        COPIES,
        /** Bulk puts against BatchWriteItem. */
        BULK_PUTS,
        /** Secured members against unsecured ones. */
        SECURITY,
        /** Two-region tables against single-region tables. */
        REGIONS,
        /** Hits of the DAX cache against Redis. */
        ACCELERATOR,
        /** Vector searches against a plain loop over the vectors. */
        VECTORS,
        /** An HNSW index against an exhaustive search. */
        GRAPH
    }

    public static final int MOST_CONNECTIONS = 64;

    private static final WarmUp UNTIL_SETTLED = new WarmUp(Duration.ofSeconds(3), Duration.ofSeconds(75));
    private static final WarmUp NEXT_TO_NOTHING = new WarmUp(Duration.ofMillis(100), Duration.ofMillis(100));

    private static final Duration BLINK = Duration.ofMillis(60);

    /** Each connection sends at least one request, which is slow before JIT compilation. */
    private static final List<Integer> FEW_CONNECTIONS = List.of(4);

    private Size(Subject subject, WarmUp warmUp, Duration measured, List<Long> items) {
        this(subject, warmUp, measured, measured, FEW_CONNECTIONS, items);
    }

    /** Compares all benchmarked systems. */
    static final Size FULL = new Size(
            Subject.SYSTEMS,
            UNTIL_SETTLED,
            Duration.ofSeconds(5),
            Duration.ofMinutes(1),
            List.of(1, 16, MOST_CONNECTIONS),
            List.of(10_000L));

    /** Smoke test of {@link #FULL}. */
    public static final Size SMOKE = new Size(Subject.SYSTEMS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /**
     * The workloads that have performance targets. Three members on two CPUs need minutes of JIT compilation for a new
     * kind of request.
     */
    static final Size TARGETS = new Size(
            Subject.TARGETS,
            new WarmUp(Duration.ofSeconds(8), Duration.ofSeconds(88)),
            Duration.ofSeconds(8),
            Duration.ofMinutes(1),
            List.of(MOST_CONNECTIONS),
            List.of(10_000L));

    /** Smoke test of {@link #TARGETS}. */
    public static final Size TARGETS_SMOKE = new Size(Subject.TARGETS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Tepui against its peers. The warm-up specifies the windows and the length of the warm-up curve. */
    public static final Size PEERS =
            peers(Subject.PEERS, Duration.ofSeconds(75), Duration.ofSeconds(3), Duration.ofSeconds(6));

    /** Like {@link #PEERS}, without the secure pool and the single processes. */
    static final Size VARIANTS =
            peers(Subject.VARIANTS, Duration.ofSeconds(75), Duration.ofSeconds(3), Duration.ofSeconds(6));

    /** Like {@link #PEERS}, with longer warm-ups and the ten minutes of steady load that the latency target names. */
    static final Size PEERS_LONG =
            peers(Subject.PEERS, Duration.ofMinutes(6), Duration.ofSeconds(10), Duration.ofSeconds(200));

    /** Smoke test of {@link #PEERS}. */
    public static final Size PEERS_SMOKE = new Size(
            Subject.PEERS,
            new WarmUp(Duration.ofMillis(500), Duration.ofSeconds(1)),
            Duration.ofMillis(150),
            Duration.ofMillis(500),
            List.of(16),
            List.of(1_000L));

    /** Writes to tables with change consumers, on one and on three members. */
    static final Size DELIVERIES =
            new Size(Subject.DELIVERIES, UNTIL_SETTLED, Duration.ofSeconds(10), List.of(10_000L));

    /** Smoke test of {@link #DELIVERIES}. */
    public static final Size DELIVERIES_SMOKE = new Size(Subject.DELIVERIES, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** The delivery latency and cost of stream sinks, on three members. Each table is warmed up for a fixed time. */
    static final Size SINKS = new Size(
            Subject.SINKS,
            new WarmUp(Duration.ofSeconds(18), Duration.ofSeconds(18)),
            Duration.ofSeconds(12),
            List.of(10_000L));

    /** Smoke test of {@link #SINKS}. */
    public static final Size SINKS_SMOKE = new Size(Subject.SINKS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** A small client beside other work. The items are those of the tables of jobs, and of the large table. */
    public static final Size ISOLATION = new Size(
            Subject.ISOLATION,
            new WarmUp(Duration.ofSeconds(15), Duration.ofSeconds(45)),
            Duration.ofSeconds(20),
            Duration.ofSeconds(8),
            List.of(2_100),
            List.of(100_000L, 700_000L));

    /** Smoke test of {@link #ISOLATION}. */
    public static final Size ISOLATION_SMOKE = new Size(Subject.ISOLATION, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** A table that exceeds the memory, on emulated cloud volumes. */
    static final Size DISKS = disks(Duration.ofMinutes(1), 1_500_000L);

    /** Like {@link #DISKS}, with half an hour of overload, and 15 GB for each member unless {@code ITEMS} is set. */
    static final Size LARGE_DISKS =
            disks(Duration.ofMinutes(30), Long.parseLong(System.getenv().getOrDefault("ITEMS", "15000000")));

    /** Smoke test of {@link #DISKS}. */
    public static final Size DISKS_SMOKE = new Size(Subject.DISKS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Writes to one, three and twelve groups. */
    static final Size GROUPS =
            peers(Subject.GROUPS, Duration.ofSeconds(105), Duration.ofSeconds(3), Duration.ofSeconds(3));

    /** Smoke test of {@link #GROUPS}. */
    public static final Size GROUPS_SMOKE = new Size(Subject.GROUPS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** One member at increasing table sizes. */
    static final Size FLAT =
            new Size(Subject.ITEMS, UNTIL_SETTLED, Duration.ofSeconds(10), List.of(100_000L, 1_000_000L, 10_000_000L));

    /** Smoke test of {@link #FLAT}. */
    public static final Size FLAT_SMOKE = new Size(Subject.ITEMS, NEXT_TO_NOTHING, BLINK, List.of(1_000L, 10_000L));

    /** Three cells against one. The connections are those to each member. */
    public static final Size CELLS = new Size(
            Subject.CELLS,
            new WarmUp(Duration.ofSeconds(4), Duration.ofSeconds(8)),
            Duration.ofSeconds(6),
            Duration.ofSeconds(20),
            List.of(64),
            List.of(10_000L));

    /** Smoke test of {@link #CELLS}. */
    public static final Size CELLS_SMOKE =
            new Size(Subject.CELLS, NEXT_TO_NOTHING, Duration.ofSeconds(1), List.of(1_000L));

    /**
     * DynamoDB's default quota of tables, which stands in for the items. Idle usage covers the slowest periodic task.
     */
    static final Size TABLES = new Size(
            Subject.TABLES,
            new WarmUp(Duration.ofSeconds(5), Duration.ofSeconds(15)),
            Duration.ofSeconds(5),
            Duration.ofSeconds(60),
            FEW_CONNECTIONS,
            List.of(2_500L));

    /** Smoke test of {@link #TABLES}. */
    public static final Size TABLES_SMOKE =
            new Size(Subject.TABLES, NEXT_TO_NOTHING, Duration.ofMillis(500), List.of(20L));

    /** The items stand in for the namespaces. */
    static final Size TENANTS = new Size(Subject.TENANTS, NEXT_TO_NOTHING, BLINK, List.of(200L));

    /** Smoke test of {@link #TENANTS}. */
    public static final Size TENANTS_SMOKE = new Size(Subject.TENANTS, NEXT_TO_NOTHING, BLINK, List.of(6L));

    /** Restart, rebuild, split, move, backup, backfill and restore at increasing table sizes. */
    static final Size DATA = new Size(Subject.DATA, NEXT_TO_NOTHING, BLINK, List.of(1_000_000L, 10_000_000L));

    /** Like {@link #DATA}, with a tenth of the items. */
    static final Size LESS_DATA = new Size(Subject.DATA, NEXT_TO_NOTHING, BLINK, List.of(100_000L, 1_000_000L));

    /** Smoke test of {@link #DATA}. */
    public static final Size DATA_SMOKE = new Size(Subject.DATA, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Transactions compared with single writes, on one and on three members. */
    static final Size TRANSACTIONS =
            new Size(Subject.TRANSACTIONS, UNTIL_SETTLED, Duration.ofSeconds(10), List.of(100_000L));

    /** Smoke test of {@link #TRANSACTIONS}. */
    public static final Size TRANSACTIONS_SMOKE =
            new Size(Subject.TRANSACTIONS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** How soon reads reflect a write, on three members. */
    static final Size FRESHNESS = new Size(
            Subject.FRESHNESS,
            new WarmUp(Duration.ofSeconds(5), Duration.ofSeconds(5)),
            Duration.ofSeconds(8),
            List.of(1_000L));

    /** Smoke test of {@link #FRESHNESS}. */
    public static final Size FRESHNESS_SMOKE = new Size(Subject.FRESHNESS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Backups and restores of tables on one member of Tepui. */
    static final Size BACKUPS =
            new Size(Subject.BACKUPS, UNTIL_SETTLED, Duration.ofSeconds(10), List.of(1_000_000L, 10_000_000L));

    /** Smoke test of {@link #BACKUPS}. */
    public static final Size BACKUPS_SMOKE = new Size(Subject.BACKUPS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Jobs on a table of a million items, unless {@code ITEMS} is set. */
    static final Size JOBS = new Size(
            Subject.JOBS,
            NEXT_TO_NOTHING,
            BLINK,
            List.of(Long.parseLong(System.getenv().getOrDefault("ITEMS", "1000000"))));

    /** Smoke test of {@link #JOBS}. */
    public static final Size JOBS_SMOKE = new Size(Subject.JOBS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Copies of a table of 100,000 items. */
    static final Size COPIES = new Size(Subject.COPIES, NEXT_TO_NOTHING, BLINK, List.of(100_000L));

    /** Smoke test of {@link #COPIES}. */
    public static final Size COPIES_SMOKE = new Size(Subject.COPIES, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Bulk puts on one and on three members. */
    static final Size BULK = new Size(Subject.BULK_PUTS, NEXT_TO_NOTHING, BLINK, List.of(100_000L, 1_000_000L));

    /** Smoke test of {@link #BULK}. */
    public static final Size BULK_SMOKE = new Size(Subject.BULK_PUTS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** The cost of authentication, encryption at rest and TLS, on three members. */
    static final Size SECURITY = new Size(
            Subject.SECURITY,
            UNTIL_SETTLED,
            Duration.ofSeconds(10),
            Duration.ofSeconds(10),
            List.of(MOST_CONNECTIONS),
            List.of(10_000L));

    /** Smoke test of {@link #SECURITY}. */
    public static final Size SECURITY_SMOKE = new Size(Subject.SECURITY, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** The cost and latency of cross-region replication, on two pools. */
    static final Size GLOBAL = new Size(
            Subject.REGIONS,
            UNTIL_SETTLED,
            Duration.ofSeconds(20),
            Duration.ofMinutes(1),
            FEW_CONNECTIONS,
            List.of(10_000L));

    /** Smoke test of {@link #GLOBAL}. */
    public static final Size GLOBAL_SMOKE = new Size(Subject.REGIONS, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** Hits of the DAX cache beside Redis. The second table is larger than the block cache. */
    static final Size DAX = new Size(
            Subject.ACCELERATOR,
            UNTIL_SETTLED,
            Duration.ofSeconds(2),
            Duration.ofSeconds(2),
            List.of(1, MOST_CONNECTIONS),
            List.of(1_000L, 400_000L));

    /** Smoke test of {@link #DAX}. */
    public static final Size DAX_SMOKE = new Size(Subject.ACCELERATOR, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    /** The cost of vector searches at increasing vector counts, on one and on three members. */
    static final Size VECTORS = vectors(10_000L, 100_000L, 1_000_000L);

    /** Like {@link #VECTORS}, without the largest size. */
    static final Size FEWER_VECTORS = vectors(10_000L, 100_000L);

    /** Smoke test of {@link #VECTORS}. */
    public static final Size VECTORS_SMOKE = new Size(Subject.VECTORS, NEXT_TO_NOTHING, BLINK, List.of(100L));

    /** The cost of an HNSW index of the same vectors; no member is involved. */
    static final Size GRAPH =
            new Size(Subject.GRAPH, NEXT_TO_NOTHING, Duration.ofSeconds(10), List.of(10_000L, 100_000L));

    /** Smoke test of {@link #GRAPH}. */
    public static final Size GRAPH_SMOKE = new Size(Subject.GRAPH, NEXT_TO_NOTHING, BLINK, List.of(1_000L));

    private static Size peers(Subject subject, Duration curve, Duration measured, Duration steady) {
        WarmUp warmUp = new WarmUp(Duration.ofSeconds(15), curve);
        return new Size(subject, warmUp, measured, steady, List.of(MOST_CONNECTIONS), List.of(10_000L));
    }

    private static Size disks(Duration overload, long items) {
        WarmUp warmUp = new WarmUp(Duration.ofSeconds(10), Duration.ofSeconds(20));
        return new Size(Subject.DISKS, warmUp, Duration.ofSeconds(6), overload, List.of(96), List.of(items));
    }

    private static Size vectors(Long... items) {
        Duration measured = Duration.ofSeconds(10);
        return new Size(Subject.VECTORS, UNTIL_SETTLED, measured, measured, List.of(1, 4), List.of(items));
    }

    /** The length of a turn for figures that vary most, and therefore get many turns. */
    public Duration shortTurn() {
        return measured.dividedBy(3);
    }

    /** Returns the number of turns, which a smoke test reduces to two. */
    public int turns(int usual) {
        return measured.toSeconds() == 0 ? 2 : usual;
    }

    /** The size that an argument of {@code make bench} names. */
    public static Size named(String name) {
        return switch (name) {
            case "full" -> FULL;
            case "smoke" -> SMOKE;
            case "targets", "aims" -> TARGETS;
            case "targets-smoke", "aims-smoke" -> TARGETS_SMOKE;
            case "peers" -> PEERS;
            case "variants" -> VARIANTS;
            case "peers-long" -> PEERS_LONG;
            case "peers-smoke" -> PEERS_SMOKE;
            case "deliveries" -> DELIVERIES;
            case "deliveries-smoke" -> DELIVERIES_SMOKE;
            case "sinks" -> SINKS;
            case "sinks-smoke" -> SINKS_SMOKE;
            case "isolation" -> ISOLATION;
            case "isolation-smoke" -> ISOLATION_SMOKE;
            case "disks" -> DISKS;
            case "disks-large" -> LARGE_DISKS;
            case "disks-smoke" -> DISKS_SMOKE;
            case "groups" -> GROUPS;
            case "groups-smoke" -> GROUPS_SMOKE;
            case "flat" -> FLAT;
            case "flat-smoke" -> FLAT_SMOKE;
            case "cells" -> CELLS;
            case "cells-smoke" -> CELLS_SMOKE;
            case "tables" -> TABLES;
            case "tables-smoke" -> TABLES_SMOKE;
            case "tenants" -> TENANTS;
            case "tenants-smoke" -> TENANTS_SMOKE;
            case "data" -> DATA;
            case "data-less" -> LESS_DATA;
            case "data-smoke" -> DATA_SMOKE;
            case "transactions" -> TRANSACTIONS;
            case "transactions-smoke" -> TRANSACTIONS_SMOKE;
            case "freshness" -> FRESHNESS;
            case "freshness-smoke" -> FRESHNESS_SMOKE;
            case "backups" -> BACKUPS;
            case "backups-smoke" -> BACKUPS_SMOKE;
            case "jobs" -> JOBS;
            case "jobs-smoke" -> JOBS_SMOKE;
            case "copies" -> COPIES;
            case "copies-smoke" -> COPIES_SMOKE;
            case "bulk" -> BULK;
            case "bulk-smoke" -> BULK_SMOKE;
            case "security" -> SECURITY;
            case "security-smoke" -> SECURITY_SMOKE;
            case "global" -> GLOBAL;
            case "global-smoke" -> GLOBAL_SMOKE;
            case "dax" -> DAX;
            case "dax-smoke" -> DAX_SMOKE;
            case "vectors" -> VECTORS;
            case "vectors-fewer" -> FEWER_VECTORS;
            case "vectors-smoke" -> VECTORS_SMOKE;
            case "graph" -> GRAPH;
            case "graph-smoke" -> GRAPH_SMOKE;
            default ->
                throw new IllegalArgumentException("unknown SIZE " + name
                        + "; use full, manual, smoke, vectors-fewer, data-less, disks-large, peers-long, variants,"
                        + " or one of peers, disks, groups, targets, flat, cells, tables, tenants, data,"
                        + " jobs, copies, transactions,"
                        + " deliveries, sinks, freshness, backups, bulk, security, global, dax, isolation,"
                        + " vectors and graph, optionally with the suffix -smoke");
        };
    }
}
