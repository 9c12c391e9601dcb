package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.feature.migration.session.Migrations;
import dev.tepui.storage.feature.migration.source.ExportFiles;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.migration.AllowedSources;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Worker;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs every migration while this node leads the catalogue, and provides the consumers for reverse replication, which
 * the leaders of the data groups run. Thread-safe.
 */
public final class MigrationWork implements Worker {
    static final String TASK = "migration";
    static final long PERIOD_MILLIS = 100;

    /** A migration and its last saved progress. */
    public record Status(String table, Migration migration, MigrationProgress progress) {}

    private final MigrationContext context;
    private final BooleanSupplier leads;
    private final PeriodicTask task;

    /** By table name. */
    private final Map<String, MigrationRunner> runners = new ConcurrentHashMap<>();

    private final Map<MigrationSpec.Source, SourceTable> reverseClients = new ConcurrentHashMap<>();

    // The inputs from which the runners were chosen.
    private Catalogue catalogue;
    private boolean wasLeader;
    private boolean closed;

    /**
     * @param sources opens a source table
     * @param objectStores has the buckets of exports
     * @param model the API model, for parsing exports
     */
    public MigrationWork(
            PoolMember pool,
            BackgroundRunner runner,
            Function<SourceSettings, SourceTable> sources,
            ObjectStores objectStores,
            ApiModel model,
            AllowedSources allowed) {
        PoolTime clock = pool.clock();
        this.context = new MigrationContext(
                pool.groups(),
                pool.tables(),
                runner,
                clock,
                source -> sources.apply(settings(source, allowed)),
                export -> ExportFiles.open(objectStores, model, export.bucket(), export.manifestKey()),
                new PagePermits(Runtime.getRuntime().maxMemory()),
                new LoadWindow());
        this.leads = () -> pool.leadsWithTime(Replica.CATALOGUE);
        this.task = PeriodicTask.of(TASK, PERIOD_MILLIS, runner, this::reconcile);
    }

    private static SourceSettings settings(MigrationSpec.Source source, AllowedSources allowed) {
        return new SourceSettings(
                source.tableName(),
                source.region(),
                source.endpoint(),
                source.streamsEndpoint(),
                source.credentialsSecretName(),
                allowed.contains(source.region(), source.tableName()));
    }

    /** Starts the task that starts and stops the runners. */
    @Override
    public void start() {
        task.start();
    }

    /** Returns the consumer for a table's reverse replication, if it has one. */
    public List<ChangeConsumer> consumers(Table table) {
        if (!replicatesBack(table)) {
            return List.of();
        }
        Migrations migrations = new Migrations(context.groups(), context.tables());
        ReverseConsumer.Parts parts = new ReverseConsumer.Parts(
                () -> reverseClient(table),
                () -> migrations
                        .checkpoint(table)
                        .thenApply(saved ->
                                RunnerStateCodec.decode(saved.position()).sourceId()),
                key -> migrations.item(table, key),
                context.runner());
        return List.of(new ReverseConsumer(table, parts));
    }

    private SourceTable reverseClient(Table table) {
        String obstacle = context.tables().current().tenants().obstacleToMigration(table);
        if (obstacle != null) {
            throw new SourceException(SourceException.Kind.ACCESS_DENIED, obstacle);
        }
        return reverseClients.computeIfAbsent(table.migration().spec().source(), context.sources());
    }

    private static boolean replicatesBack(Table table) {
        return table.migration() != null
                && table.migration().reverseCapture() != null
                && !table.migration().recovering();
    }

    /** Returns all migrations if this node leads the catalogue, and otherwise none. */
    public List<Status> statuses() {
        if (!leads.getAsBoolean()) {
            return List.of();
        }
        return context.tables().current().tables().values().stream()
                .filter(table -> table.migration() != null)
                .map(table -> {
                    MigrationRunner runner = runners.get(table.name());
                    MigrationProgress progress = runner == null ? null : runner.progress();
                    return new Status(
                            table.name(),
                            table.migration(),
                            Objects.requireNonNullElse(progress, MigrationProgress.NONE));
                })
                .toList();
    }

    private synchronized void reconcile() {
        Catalogue now = context.tables().current();
        boolean isLeader = leads.getAsBoolean();
        if (closed || now == catalogue && isLeader == wasLeader) {
            return;
        }
        catalogue = now;
        wasLeader = isLeader;
        Map<String, Table> wanted = now.tables().values().stream()
                .filter(table -> isLeader && isRunnable(table) && now.tenants().obstacleToMigration(table) == null)
                .collect(Collectors.toMap(Table::name, table -> table));
        for (String name : List.copyOf(runners.keySet())) {
            if (!wanted.containsKey(name) || !runners.get(name).fits(wanted.get(name))) {
                runners.remove(name).close();
            }
        }
        wanted.forEach((name, table) -> runners.computeIfAbsent(name, none -> new MigrationRunner(context, table)));
        closeReverseClients(now.tables().values().stream()
                .filter(MigrationWork::replicatesBack)
                .map(table -> table.migration().spec().source())
                .collect(Collectors.toSet()));
    }

    private static boolean isRunnable(Table table) {
        return table.status() == Table.Status.ACTIVE
                && table.migration() != null
                && table.migration().isRunnable();
    }

    private void closeReverseClients(Set<MigrationSpec.Source> kept) {
        for (MigrationSpec.Source source : List.copyOf(reverseClients.keySet())) {
            if (!kept.contains(source)) {
                context.runner()
                        .machine()
                        .waitingThreads("migration-close")
                        .execute(reverseClients.remove(source)::close);
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        task.close();
        runners.values().forEach(MigrationRunner::close);
        runners.clear();
        closeReverseClients(Set.of());
    }
}
