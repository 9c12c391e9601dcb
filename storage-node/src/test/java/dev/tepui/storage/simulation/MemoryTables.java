package dev.tepui.storage.simulation;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.table.ChangeRejection;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.Tables;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An in-memory {@link Tables} for tests that replies like the replicated catalogue. */
public final class MemoryTables implements Tables {
    private static final long CREATED_AT_MILLIS = 1_764_000_000_125L;
    private static final long CHANGED_AT_MILLIS = CREATED_AT_MILLIS + 60_000;

    private final TreeMap<String, Table> tables = new TreeMap<>();
    private final TreeMap<String, ScalableTarget> scaling = new TreeMap<>();
    private int number;
    private Placement placement;
    private SweepSettings sweeps = SweepSettings.STANDARD;
    private Quotas quotas = Quotas.UNLIMITED;

    /** Stores a table unchanged. */
    public synchronized void put(Table table) {
        tables.put(table.name(), table);
    }

    /** Adds an autoscaling target. */
    public synchronized void scale(ScalableTarget target) {
        scaling.put(target.of().text(), target);
    }

    /** Removes a table. */
    public synchronized void remove(String name) {
        tables.remove(name);
    }

    @Override
    public synchronized Catalogue current() {
        return new Catalogue(number, new TreeMap<>(tables))
                .withScaling(new TreeMap<>(scaling))
                .withPlacement(placement)
                .withPoolVersion(PoolVersion.FIRST)
                .withSettings(new Catalogue.Settings(sweeps, quotas, Tenants.NONE));
    }

    @Override
    public CompletionStage<Catalogue> latest() {
        return CompletableFuture.completedFuture(current());
    }

    @Override
    public synchronized CompletionStage<Reply> declare(
            TableDefinition definition, List<StreamSink> sinks, String resource, RestoreSource source) {
        Table table = tables.get(definition.name());
        if (table != null && (resource == null || !resource.equals(table.resource()))) {
            return rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "Table already exists: " + definition.name());
        }
        if (table == null) {
            number++;
            table = new Table(
                    number, "id-" + number, definition.ofExisting(), Table.Status.ACTIVE, resource, CREATED_AT_MILLIS);
            table = source == null ? table : table.loading();
            put(table);
        }
        if (sinks != null) {
            table = table.withSinks(sinks);
            put(table);
        }
        return CompletableFuture.completedFuture(new Reply.TableIs(table));
    }

    @Override
    public synchronized CompletionStage<Reply> takeOver(
            TableDefinition definition, List<StreamSink> sinks, String resource, String id) {
        Table table = tables.get(definition.name());
        if (table == null || !table.id().equals(id)) {
            return rejected(
                    Reply.Rejected.Kind.RESOURCE_IN_USE, "Table is not the one to be taken over: " + definition.name());
        }
        put(table.withResource(resource));
        return declare(definition, sinks, resource);
    }

    @Override
    public synchronized CompletionStage<Reply> change(String name, TableChange change) {
        Table table = tables.get(name);
        if (table == null) {
            return notFound(name);
        }
        ChangeRejection rejection = change.rejection(table);
        if (rejection != null) {
            return rejected(Reply.Rejected.Kind.valueOf(rejection.kind().name()), rejection.message());
        }
        TableDefinition wanted = change.applyTo(table.definition());
        Table changed = table.with(wanted, CHANGED_AT_MILLIS, number + 1);
        number += table.numbersTakenBy(wanted);
        put(changed);
        return CompletableFuture.completedFuture(new Reply.TableIs(changed));
    }

    @Override
    public synchronized CompletionStage<Reply> setQuotas(Quotas wanted) {
        quotas = wanted;
        return CompletableFuture.completedFuture(new Reply.Done());
    }

    @Override
    public synchronized CompletionStage<Reply> setSweeps(SweepSettings wanted) {
        sweeps = wanted;
        return CompletableFuture.completedFuture(new Reply.Done());
    }

    @Override
    public synchronized CompletionStage<Reply> place(MemberList members, int cells, int groups) {
        placement = Placement.initial(members, groups).first();
        return CompletableFuture.completedFuture(new Reply.Done());
    }

    @Override
    public synchronized CompletionStage<Reply> changeMembers(MemberList from, MemberList to) {
        placement = placement.changing(from, to);
        return CompletableFuture.completedFuture(new Reply.Done());
    }

    @Override
    public synchronized CompletionStage<Reply> delete(String name, String resource) {
        Table table = tables.get(name);
        if (table == null || resource != null && !resource.equals(table.resource())) {
            return notFound(name);
        }
        Table deleting = table.withStatus(Table.Status.DELETING);
        put(deleting);
        return CompletableFuture.completedFuture(new Reply.TableIs(deleting));
    }

    private static CompletionStage<Reply> notFound(String name) {
        return rejected(Reply.Rejected.Kind.NOT_FOUND, "Requested resource not found: Table: " + name + " not found");
    }

    private static CompletionStage<Reply> rejected(Reply.Rejected.Kind kind, String message) {
        return CompletableFuture.completedFuture(new Reply.Rejected(kind, message));
    }
}
