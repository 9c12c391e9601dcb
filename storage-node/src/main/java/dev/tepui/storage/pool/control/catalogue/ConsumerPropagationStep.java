package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.DeletionStage;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts and stops change data capture for a table's streams, global secondary indexes, sinks, archives and other
 * regions, in two phases:
 *
 * <ol>
 *   <li>Every group learns for which consumers to retain changes, and whether to give items version timestamps.
 *   <li>Only after all groups have confirmed does the catalogue show a stream as ENABLED or DISABLED, start to backfill
 *       or drop an index, or show a new table as ACTIVE.
 * </ol>
 */
public record ConsumerPropagationStep(Groups groups, BooleanSupplier hasSortedLoads) implements TableStep {
    public static ConsumerPropagationStep of(Groups groups, Supplier<Catalogue> catalogue) {
        return new ConsumerPropagationStep(groups, () -> catalogue.get().supports(PoolFeature.SORTED_LOADS));
    }

    /** Returns the name under which groups retain changes for a stream. */
    public static String captureOf(TableStream stream) {
        return "stream " + stream.label();
    }

    /** Returns the name under which groups retain changes for an index. */
    public static String captureOf(TableIndex index) {
        return captureOfIndex(index.number());
    }

    /** Returns the capture name of the index with the given number. */
    public static String captureOfIndex(int number) {
        return "index " + number;
    }

    /** Returns the name under which groups retain changes for a sink. */
    public static String captureOf(TableSink sink) {
        return Capture.SINK_PREFIX + sink.since() + " " + sink.firstName();
    }

    /** Returns the name under which groups retain changes for an archive. */
    public static String captureOf(TableArchive archive) {
        return ArchiveProgress.captureOf(archive.name());
    }

    /**
     * Returns the name under which groups retain changes for another region. It is specific to that region's current
     * table, not to a recreated one.
     */
    public static String captureOf(TableReplica replica) {
        return "region " + replica.region() + " " + replica.tableId();
    }

    /**
     * Skips a table that is still loading, because groups accept no initial items once they know its consumers. After
     * loading, the groups must be notified even if there are no consumers.
     */
    @Override
    public boolean isNeeded(Table table) {
        return switch (table.status()) {
            case CREATING ->
                !table.consumers().areSettled() || table.consumers().areComplete();
            case ACTIVE -> !table.consumers().areSettled();
            case LOADING -> false;
            case DELETING -> DeletionStage.awaitsPropagation(table);
        };
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        long version = table.consumers().version();
        AllGroups all = new AllGroups(groups);
        return propagate(all, table)
                .thenCompose(known -> needsLoad(table))
                .thenCompose(loads -> all.report(
                        loads
                                ? new Command.LoadIndexes(table.number(), version)
                                : new Command.SettleConsumers(table.number(), version)));
    }

    /** The index of an empty table is ready sooner without a load. Either result is correct. */
    private CompletionStage<Boolean> needsLoad(Table table) {
        return table.consumers().indexes().haveLoadable() && hasSortedLoads.getAsBoolean()
                ? new AllGroups(groups).statistics(table).thenApply(all -> all.itemCount() > 0)
                : CompletableFuture.completedFuture(false);
    }

    @Override
    public boolean takesDeletedTables() {
        return true;
    }

    /** Completes when all groups know this version of the table's consumers, or a later one. */
    static CompletionStage<Void> propagate(AllGroups all, Table table) {
        return all.apply(Command.gated(
                new Command.CaptureTable(
                        table.number(),
                        table.consumers().version(),
                        requestedCaptures(table),
                        table.consumers().replicas().desiredVersioning()),
                table.migration()));
    }

    /** The captures that every group must keep open for a table. */
    public static List<Capture.Spec> requestedCaptures(Table table) {
        Stream<Capture.Spec> streams = table.streams().all().stream()
                .filter(TableStream::isWanted)
                .map(stream -> new Capture.Spec(
                        captureOf(stream),
                        new Images(
                                stream.viewType().hasOldImage(),
                                stream.viewType().hasNewImage()),
                        Capture.Use.READ));
        // The item's previous index entry must be removed, so both images are needed.
        Stream<Capture.Spec> indexes = table.consumers().indexes().all().stream()
                .filter(TableIndex::isWanted)
                .map(index -> new Capture.Spec(captureOf(index), new Images(true, true), Capture.Use.DELIVER_ALL));
        Stream<Capture.Spec> sinks = table.consumers().capturedSinks().stream()
                .map(sink -> new Capture.Spec(
                        captureOf(sink), sink.sink().selection().images(), sink.captureUse()));
        // No change may be trimmed before it is archived.
        Stream<Capture.Spec> archives = table.consumers().archives().wanted().stream()
                .map(archive -> new Capture.Spec(
                        captureOf(archive),
                        new Images(TableArchive.hasUndoLog(archive.name()), true),
                        Capture.Use.DELIVER));
        // Items are read when they are sent, so no images are needed. Existing items are sent the same way.
        Stream<Capture.Spec> regions = table.consumers().replicas().joined().stream()
                .map(replica -> new Capture.Spec(captureOf(replica), Images.NONE, Capture.Use.DELIVER_ALL));
        return Stream.of(streams, indexes, sinks, archives, regions, table.consumers().migrationCaptures().stream())
                .flatMap(Function.identity())
                .toList();
    }
}
