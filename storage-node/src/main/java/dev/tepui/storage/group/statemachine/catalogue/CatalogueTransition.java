package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords.Counters;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.scaling.ScaledUnits;
import dev.tepui.storage.model.table.ChangeRejection;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndexRules;
import dev.tepui.storage.model.table.WarmThroughputRules;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Applies the catalogue commands for tables and pool-wide settings. */
public record CatalogueTransition(CatalogueRecords records) {
    private static final TableChange WITHOUT_BACKUPS = TableChange.of(new ContinuousBackupsSpecification(false, null));

    public Reply declare(Command.DeclareTable declare, PointView before, WriteBatch writes) {
        return declare(declare, new ScaledUnits(of -> records.target(before, of)), before, writes);
    }

    /** @param scaled the scalable targets in effect after this command */
    Reply declare(Command.DeclareTable declare, ScaledUnits scaled, PointView before, WriteBatch writes) {
        TableDefinition definition = declare.definition();
        Table table = records.table(before, definition.name());
        Counters counters = records.counters(before);
        if (table == null) {
            Reply rejection = rejectionOfCreation(declare, before);
            return rejection == null ? new Reply.TableIs(create(declare, null, before, writes)) : rejection;
        }
        boolean sameOwner = declare.resource() != null && declare.resource().equals(table.resource());
        if (table.status() == Table.Status.DELETING) {
            DesiredTable wanted = sameOwner ? endOfWaits(table, declare, counters.poolVersion()) : null;
            return wanted == null ? beingDeleted(table) : replace(table, wanted, counters, writes);
        }
        // A caller that knows the table's id refers to this exact table: it is retrying the creation or adopting the
        // table.
        boolean thisTable = declare.id().equals(table.id());
        if (!sameOwner && !thisTable) {
            return new Reply.Rejected(Kind.RESOURCE_IN_USE, "Table already exists: " + table.name());
        }
        String problem = problem(table.definition(), definition);
        if (problem != null) {
            return new Reply.Rejected(Kind.VALIDATION, problem);
        }
        TableDefinition wanted =
                scaled.preserveScaled(table.definition(), table.definition().withSettingsOf(definition));
        boolean isRestoring = records.note(before, Entries.STAGED, table.id()) != null;
        Reply rejection = MigrationDeclarations.rejection(table, wanted, declare.migration(), isRestoring);
        if (rejection != null) {
            return rejection;
        }
        return table.mustWaitFor(wanted)
                ? beingUpdated(table)
                : replace(
                        table,
                        new DesiredTable(
                                wanted, declare.sinks(), declare.migration(), declare.resource(), declare.nowMillis()),
                        counters,
                        writes);
    }

    /** The changes of a declaration that a deletion waits for: no final backup, and fewer or mended sinks; or null. */
    private static DesiredTable endOfWaits(Table table, Command.DeclareTable declare, int poolVersion) {
        List<StreamSink> present = Generations.sinks(table);
        List<StreamSink> sinks = declare.sinks() == null || !PoolFeature.UNDOABLE_DELETIONS.isIn(poolVersion)
                ? present
                : present.stream()
                        .flatMap(sink -> declare.sinks().stream()
                                .filter(other -> other.name().equals(sink.name())))
                        .toList();
        boolean endsBackups = endsBackups(declare.definition(), table);
        TableDefinition definition = endsBackups ? WITHOUT_BACKUPS.applyTo(table.definition()) : table.definition();
        return endsBackups || !sinks.equals(present)
                ? new DesiredTable(definition, sinks, null, null, declare.nowMillis())
                : null;
    }

    /** Returns whether the table is waiting for a final backup that the new definition no longer requires. */
    private static boolean endsBackups(TableDefinition wanted, Table table) {
        ContinuousBackupsSpecification backups = wanted.options().continuousBackups();
        return table.continuousBackups().enabled() && backups != null && !backups.enabled();
    }

    /**
     * The desired state of a table.
     *
     * @param sinks the new sinks, or null to keep the current ones
     * @param migration the change of the migration, or null to keep it
     * @param resource the new owning resource, or null to keep the current one
     */
    private record DesiredTable(
            TableDefinition definition,
            List<StreamSink> sinks,
            MigrationChange migration,
            String resource,
            long nowMillis) {
        Table applyTo(Table table, int nextTable) {
            Table defined = table.definition().equals(definition)
                    ? table
                    : table.with(InsightsSettings.withChangeTime(definition, nowMillis), nowMillis, nextTable);
            Table owned = resource == null ? defined : defined.withResource(resource);
            Table migrating =
                    MigrationDeclarations.applyTo(owned, migration, nextTable + table.numbersTakenBy(definition));
            return sinks == null ? migrating : migrating.withSinks(sinks);
        }
    }

    /** Returns why a table with an unused name cannot be created, or null if it can. */
    Reply rejectionOfCreation(Command.DeclareTable declare, PointView before) {
        Reply rejection = new TenantsTransition(records)
                .rejectionOfCreation(declare.definition().name(), before);
        return rejection == null
                ? MigrationDeclarations.rejection(declare.definition(), declare.migration())
                : rejection;
    }

    /**
     * Creates a table. The name must be unused.
     *
     * @param loaderOrNull the job that loads the table's initial items
     */
    Table create(Command.DeclareTable declare, Job loaderOrNull, PointView before, WriteBatch writes) {
        Counters counters = records.counters(before);
        TableDefinition definition =
                InsightsSettings.withChangeTime(declare.definition().ofExisting(), declare.nowMillis());
        int next = counters.nextTable()
                + Table.numbersTaken(definition)
                + definition.placedIndexes().size();
        Migration migration = MigrationDeclarations.ofNewTable(declare.migration(), loaderOrNull != null, next);
        Table empty = new Table(
                        counters.nextTable(),
                        declare.id(),
                        definition,
                        Table.Status.CREATING,
                        declare.resource(),
                        declare.nowMillis())
                .withSinks(declare.sinks() == null ? List.of() : declare.sinks());
        Table declared = migration == null ? empty : empty.withMigration(migration);
        // Every group accepts items of any table, but must first learn for which consumers to capture changes.
        Table created = loaderOrNull == null ? declared.activatedIfReady() : loaderOrNull.loading(declared);
        records.add(writes, created);
        new TenantsTransition(records).count(created, 1, before, writes);
        records.save(writes, counters.next(migration == null ? next : next + 1));
        return created;
    }

    /** Applies the changes of UpdateTable and of the tag operations. */
    public Reply change(Command.ChangeTable change, PointView before, WriteBatch writes) {
        Table table = records.table(before, change.name());
        if (table == null) {
            return notFound(change.name());
        }
        if (table.status() == Table.Status.DELETING && !change.change().onlyEndsBackups()) {
            return beingDeleted(table);
        }
        ChangeRejection rejection = change.change().rejection(table);
        if (rejection != null) {
            return new Reply.Rejected(kind(rejection), rejection.message());
        }
        TableDefinition wanted = change.change().applyTo(table.definition());
        Reply obstacle = MigrationDeclarations.rejection(table, wanted, null, false);
        return obstacle != null
                ? obstacle
                : replace(
                        table,
                        new DesiredTable(wanted, null, null, null, change.nowMillis()),
                        records.counters(before),
                        writes);
    }

    private static Kind kind(ChangeRejection rejection) {
        return switch (rejection.kind()) {
            case VALIDATION -> Kind.VALIDATION;
            case NOT_FOUND -> Kind.NOT_FOUND;
            case RESOURCE_IN_USE -> Kind.RESOURCE_IN_USE;
            case LIMIT_EXCEEDED -> Kind.LIMIT_EXCEEDED;
            case POLICY_NOT_FOUND -> Kind.POLICY_NOT_FOUND;
        };
    }

    /** Returns why the table cannot be changed to the desired definition, or null if it can. */
    static String problem(TableDefinition present, TableDefinition wanted) {
        boolean sameTypes = present.attributes().stream()
                .allMatch(attribute ->
                        wanted.typeOf(attribute.name()) == null || wanted.typeOf(attribute.name()) == attribute.type());
        if (!present.keySchema().equals(wanted.keySchema()) || !sameTypes) {
            return "One or more parameter values were invalid: The key schema and the attribute definitions of a"
                    + " table cannot be changed: " + present.name();
        }
        if (!unordered(present.localIndexes()).equals(unordered(wanted.localIndexes()))) {
            return "One or more parameter values were invalid: The local secondary indexes of a table cannot be"
                    + " changed: " + present.name();
        }
        TableDefinition after = present.withSettingsOf(wanted);
        IndexDefinition index = changedIndex(present.placedIndexes(), after.placedIndexes());
        if (index != null) {
            return "One or more parameter values were invalid: "
                    + (index instanceof GlobalIndex
                            ? "The key schema and the projection of a global secondary index"
                            : "A vector index")
                    + " cannot be changed: " + index.name();
        }
        String problem = VectorIndexRules.problem(after.vectorIndexes(), after.attributes(), after.billingMode());
        if (problem != null) {
            return problem;
        }
        Throughput warm = wanted.options().warmThroughput();
        Throughput warmNow = present.options().warmThroughput();
        return warm == null || warmNow == null ? null : WarmThroughputRules.problemOfUpdate(warm, warmNow, null);
    }

    /** Returns an existing index whose name the desired definition uses for a different index, or null. */
    private static IndexDefinition changedIndex(List<IndexDefinition> present, List<IndexDefinition> wanted) {
        return present.stream()
                .filter(index ->
                        wanted.stream().anyMatch(other -> other.name().equals(index.name()) && !isSame(index, other)))
                .findFirst()
                .orElse(null);
    }

    private static boolean isSame(IndexDefinition index, IndexDefinition other) {
        return switch (index) {
            case GlobalIndex global -> other instanceof GlobalIndex same && same.hasShapeOf(global);
            case VectorIndex vectors -> other instanceof VectorIndex same && same.isSameAs(vectors);
        };
    }

    /** The order of indexes and of their projected attributes is not significant. */
    private static Set<Object> unordered(List<LocalIndex> indexes) {
        return indexes.stream()
                .map(index -> List.of(
                        index.name(),
                        index.sortAttribute(),
                        index.projection().type(),
                        Set.copyOf(index.projection().nonKeyAttributes())))
                .collect(Collectors.toSet());
    }

    /** Records that all groups know the consumers of a table's changes. */
    public Reply settleConsumers(Command.SettleConsumers settle, PointView before, WriteBatch writes) {
        return change(settle.table(), table -> table.withConsumersSettled(settle.version()), before, writes);
    }

    public Reply loadIndexes(Command.LoadIndexes load, PointView before, WriteBatch writes) {
        return change(load.table(), table -> table.withIndexesLoading(load.version()), before, writes);
    }

    public Reply finishIndexLoad(Command.FinishIndexLoad finish, PointView before, WriteBatch writes) {
        return change(finish.table(), table -> table.withIndexLoaded(finish.index()), before, writes);
    }

    public Reply finishIndex(Command.FinishIndex finish, PointView before, WriteBatch writes) {
        return change(finish.table(), table -> table.withIndexFinished(finish.index()), before, writes);
    }

    /** Records that all groups have applied the desired TTL setting. */
    public Reply settleTimeToLive(Command.SettleTimeToLive settle, PointView before, WriteBatch writes) {
        return change(settle.table(), table -> table.withTimeToLiveSettled(settle.version()), before, writes);
    }

    /** Sets the sweep settings, which control how expired items are deleted. */
    public Reply setSweeps(Command.SetSweeps set, PointView before, WriteBatch writes) {
        if (!set.sweeps().equals(records.sweeps(before))) {
            records.save(writes, set.sweeps());
            records.save(writes, records.counters(before).next());
        }
        return new Reply.Done();
    }

    /** Sets the pool's quotas. */
    public Reply setQuotas(Command.SetQuotas set, PointView before, WriteBatch writes) {
        if (!set.quotas().equals(records.quotas(before))) {
            records.save(writes, set.quotas());
            records.save(writes, records.counters(before).next());
        }
        return new Reply.Done();
    }

    /** Stores the takeover state, unless it has changed since the revision on which the new one is based. */
    public Reply replaceTakeover(Command.ReplaceTakeover replace, PointView before, WriteBatch writes) {
        if (replace.takeover().revision() != records.takeover(before).revision()) {
            return new Reply.Rejected(Kind.RESOURCE_IN_USE, "The takeover state has changed since it was read");
        }
        records.save(writes, replace.takeover().nextRevision());
        records.save(writes, records.counters(before).next());
        return new Reply.Done();
    }

    /** Raises the pool version to one that all members support. */
    public Reply raiseVersion(Command.RaiseVersion raise, PointView before, WriteBatch writes) {
        Counters counters = records.counters(before);
        if (CatalogueRecords.requireSupported(raise.version()) > counters.poolVersion()) {
            records.save(writes, new Counters(counters.version(), counters.nextTable(), raise.version()));
            if (PoolFeature.LARGE_SWEEPS.isIn(raise.version())
                    && records.sweeps(before).equals(SweepSettings.STANDARD)) {
                records.save(writes, SweepSettings.UNLIMITED);
            }
        }
        return new Reply.Done();
    }

    public Reply forgetStreams(Command.ForgetStreams forget, PointView before, WriteBatch writes) {
        return change(forget.table(), table -> table.withoutStreams(Set.copyOf(forget.labels())), before, writes);
    }

    private Reply change(int number, UnaryOperator<Table> change, PointView before, WriteBatch writes) {
        Table table = records.table(before, number);
        if (table == null) {
            return noSuchNumber(number);
        }
        Table changed = change.apply(table);
        if (!changed.equals(table)) {
            save(writes, changed, records.counters(before).next());
        }
        return new Reply.TableIs(changed);
    }

    private static Reply noSuchNumber(int table) {
        return new Reply.Rejected(Kind.NOT_FOUND, "Requested resource not found: Table number " + table + " not found");
    }

    private Reply replace(Table table, DesiredTable wanted, Counters counters, WriteBatch writes) {
        boolean mayRename = wanted.sinks() != null && PoolFeature.SINK_RENAMES.isIn(counters.poolVersion());
        Table changed = wanted.applyTo(mayRename ? table.withSinkNamesOf(wanted.sinks()) : table, counters.nextTable());
        if (changed.equals(table)) {
            return new Reply.TableIs(table);
        }
        int nextTable = counters.nextTable()
                + table.numbersTakenBy(wanted.definition())
                + (MigrationDeclarations.begins(table, wanted.migration()) ? 1 : 0);
        save(writes, changed, counters.next(nextTable));
        return new Reply.TableIs(changed);
    }

    public Reply beginDelete(Command.BeginDeleteTable begin, PointView before, WriteBatch writes) {
        Table table = records.table(before, begin.name());
        // A resource that never acquired the name, or lost it, has no table. It must still be deletable.
        if (table == null || begin.resource() != null && !begin.resource().equals(table.resource())) {
            return notFound(begin.name());
        }
        if (table.status() == Table.Status.DELETING) {
            return new Reply.TableIs(table);
        }
        if (table.definition().options().simple().deletionProtection()) {
            return new Reply.Rejected(
                    Kind.VALIDATION,
                    "Resource cannot be deleted as it is currently protected against deletion."
                            + " Disable deletion protection first.");
        }
        Table deleting = table.withStatus(Table.Status.DELETING);
        save(writes, deleting, records.counters(before).next());
        return new Reply.TableIs(deleting);
    }

    /** The rejection of a command whose table has been deleted or recreated; null when it is the same table. */
    public Reply mismatch(Command.IfTableIs pinned, PointView before) {
        Table table = records.table(before, pinned.name());
        boolean isSame = table != null
                && (table.id().equals(pinned.id())
                        || pinned.id().equals(table.generation().replaces()));
        return isSame ? null : notFound(pinned.name());
    }

    public Reply inspect(Command.DescribeTable poll, PointView before) {
        Table table = records.table(before, poll.name());
        return table == null ? notFound(poll.name()) : new Reply.TableIs(table);
    }

    public Reply remove(Command.RemoveTable remove, PointView before, WriteBatch writes) {
        Table table = records.table(before, remove.table());
        if (table == null) {
            return noSuchNumber(remove.table());
        }
        if (table.status() != Table.Status.DELETING) {
            return new Reply.Rejected(Kind.RESOURCE_IN_USE, "Table is not being deleted: " + table.name());
        }
        records.delete(writes, table);
        releaseName(table, before, writes);
        records.save(writes, records.counters(before).next());
        return new Reply.Done();
    }

    /** Removes what belongs to a table only while it has its name. */
    void releaseName(Table table, PointView before, WriteBatch writes) {
        new TenantsTransition(records).count(table, -1, before, writes);
        // What its resource has declared goes with it; others may have made targets for whatever table has the name.
        ScaledUnits.of(table.definition()).stream()
                .map(of -> records.target(before, of))
                .filter(target -> target != null
                        && target.declared() != null
                        && !table.generation().isHidden())
                .forEach(target ->
                        records.delete(writes, Entries.TARGETS, target.of().text()));
    }

    private static Reply notFound(String name) {
        return new Reply.Rejected(Kind.NOT_FOUND, "Requested resource not found: Table: " + name + " not found");
    }

    static Reply beingUpdated(Table table) {
        return new Reply.Rejected(
                Kind.RESOURCE_IN_USE,
                "Attempt to change a resource which is still in use: Table is being updated: " + table.name());
    }

    private static Reply beingDeleted(Table table) {
        return new Reply.Rejected(
                Kind.RESOURCE_IN_USE,
                "Attempt to change a resource which is still in use: Table is being deleted: " + table.name());
    }

    private void save(WriteBatch writes, Table table, Counters counters) {
        records.save(writes, table);
        records.save(writes, counters);
    }
}
