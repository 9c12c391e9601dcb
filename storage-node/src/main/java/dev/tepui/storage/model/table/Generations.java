package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.Generation.Phase;
import dev.tepui.storage.model.table.TableDefinition.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Computes the generations of a table at each step of a restore in place. Pure. */
public final class Generations {

    /** How long the replaced state of a table without point-in-time recovery stays restorable. */
    private static final int UNDO_DAYS = 7;

    private static final ContinuousBackupsSpecification NOT_ARCHIVED = new ContinuousBackupsSpecification(false, null);

    private Generations() {}

    /** An empty successor with the keys, indexes and regions of {@code current}. */
    public static Table stage(Table current, Generation.Restore restore, int number, String id, long nowMillis) {
        TableDefinition definition = withoutExpiry(current.definition(), null, null);
        return new Table(number, id, definition, Table.Status.CREATING, null, nowMillis)
                .withGeneration(new Generation(Phase.STAGED, restore, current.id(), 0));
    }

    /** Whether a staged generation has its items in all regions. */
    private static boolean isFilled(Table staged) {
        return staged.status() == Table.Status.ACTIVE && unfilledRegions(staged).isEmpty();
    }

    /** The regions with which a staged generation has not exchanged all items yet. */
    public static List<String> unfilledRegions(Table staged) {
        return staged.definition().replicas().stream()
                .filter(region -> {
                    TableReplica replica = staged.consumers().replicas().find(region);
                    return replica == null || replica.status() != TableReplica.Status.ACTIVE;
                })
                .toList();
    }

    /**
     * The definition that a staged generation should have. It gets its stream once it is filled, so that restored items
     * produce no records. Expiry, archiving and Contributor Insights begin with the switch.
     */
    public static TableDefinition alignedDefinition(Table staged, Table current) {
        StreamSpecification stream = isFilled(staged) ? current.definition().options().stream() : null;
        return withoutExpiry(current.definition(), stream, null);
    }

    /** The sinks that a staged generation should have; like the stream, none until it is filled. */
    public static List<StreamSink> alignedSinks(Table staged, Table current) {
        return isFilled(staged) ? sinks(current) : List.of();
    }

    /** Whether a staged generation has followed all changes to the current one's settings. */
    public static boolean isAligned(Table staged, Table current) {
        return staged.definition().equals(alignedDefinition(staged, current))
                && sinks(staged).equals(alignedSinks(staged, current));
    }

    /** Whether a staged generation can serve, and every group records its changes from the first write on. */
    public static boolean isReady(Table staged, Table current) {
        return isFilled(staged)
                && isAligned(staged, current)
                && staged.consumers().areSettled()
                && staged.consumers().indexes().areActive();
    }

    /** The sinks that a table delivers to. */
    public static List<StreamSink> sinks(Table table) {
        return table.consumers().sinks().wanted().stream().map(TableSink::sink).toList();
    }

    /** A ready staged generation when it takes over the name, the owner and all settings of {@code current}. */
    public static Table promote(Table staged, Table current, long nowMillis) {
        Table defined = withoutNewIndexes(staged, current.definition(), nowMillis);
        Generation generation = staged.generation();
        return TableBuilder.builder(defined)
                .status(Table.Status.ACTIVE)
                .resource(current.resource())
                .createdAtMillis(current.createdAtMillis())
                .history(current.history())
                .generation(new Generation(Phase.OPENING, generation.restore(), generation.replaces(), nowMillis))
                .build()
                .withStored(inherit(
                        staged.consumers().replicas(), current.consumers().replicas()));
    }

    /** The successor never joins a table that its predecessor replicated with: that table has the replaced items. */
    private static TableReplicas inherit(TableReplicas own, TableReplicas predecessor) {
        List<String> parted = new ArrayList<>(predecessor.watermark().parted());
        parted.addAll(TableReplicas.tableIds(predecessor.all()));
        TableReplicas inherited = own.with(own.watermark().withJoinedTables(parted, TableReplicas.tableIds(own.all())))
                .withProtection(predecessor.isProtected());
        return own.settings() == null || predecessor.settings() == null
                ? inherited
                : inherited.with(predecessor.settings());
    }

    /** A sealed generation: its stream and its replication end, and it is archived up to its last write. */
    public static Table retire(Table replaced, long nowMillis) {
        ContinuousBackupsSpecification archived =
                replaced.continuousBackups().enabled() ? null : new ContinuousBackupsSpecification(true, UNDO_DAYS);
        TableDefinition definition =
                withoutExpiry(withActiveIndexes(replaced), null, archived).withReplicas(List.of());
        Table retired = withoutNewIndexes(replaced, definition, nowMillis);
        TableReplicas replicas = retired.consumers().replicas();
        for (TableReplica replica : replicas.all()) {
            replicas = replicas.without(replica.region());
        }
        return retired.with(replicas).withGeneration(Generation.of(Phase.REPLACED));
    }

    /** A sealed table cannot be read to backfill an index. */
    private static TableDefinition withActiveIndexes(Table table) {
        Predicate<IndexDefinition> isActive =
                index -> table.consumers().indexes().find(index.name()).isActive();
        TableDefinition present = table.definition();
        List<VectorIndex> vectors =
                present.vectorIndexes().stream().filter(isActive).toList();
        return present.withGlobalIndexes(
                        present.globalIndexes().stream().filter(isActive).toList())
                .withVectorIndexes(vectors.isEmpty() ? null : vectors);
    }

    /** A replaced generation whose backup exists: it needs neither its archive nor its indexes any longer. */
    public static Table endArchive(Table replaced, long nowMillis) {
        Options options = Options.NONE.withContinuousBackups(NOT_ARCHIVED);
        return withoutNewIndexes(
                replaced, replaced.definition().withGlobalIndexes(List.of()).withOptions(options), nowMillis);
    }

    /** Applies a definition that adds no index, and therefore takes no table numbers. */
    private static Table withoutNewIndexes(Table table, TableDefinition definition, long nowMillis) {
        return table.with(definition, nowMillis, 0);
    }

    private static TableDefinition withoutExpiry(
            TableDefinition definition, StreamSpecification stream, ContinuousBackupsSpecification backups) {
        Options options = definition.options();
        return definition.withOptions(options.withStream(stream)
                .withTimeToLive(null)
                .withContinuousBackups(backups)
                .withInsights(null));
    }
}
