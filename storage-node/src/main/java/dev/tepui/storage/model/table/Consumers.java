package dev.tepui.storage.model.table;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.region.VersioningSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The consumers of a table's change log: streams, global indexes, sinks, archives and replica regions. They are
 * <em>settled</em> once every group has been informed of the current set. Immutable. Pure.
 *
 * @param version a counter that increases whenever a consumer is added or removed
 * @param migration the live migration, whose gate reaches the groups together with the captures; null if there is none
 */
@RecordBuilder
public record Consumers(
        long version,
        Streams streams,
        GlobalIndexes indexes,
        StreamSinks sinks,
        TableArchives archives,
        TableReplicas replicas,
        Migration migration)
        implements ConsumersBuilder.With {
    /** No consumers. */
    public static final Consumers NONE = new Consumers(0, Streams.NONE, GlobalIndexes.NONE, StreamSinks.NONE);

    /** Creates the consumers of a table without archives and replica regions. */
    public Consumers(long version, Streams streams, GlobalIndexes indexes, StreamSinks sinks) {
        this(version, streams, indexes, sinks, TableArchives.NONE, TableReplicas.NONE, null);
    }

    /** Whether all groups know the current consumers. */
    public boolean areSettled() {
        return areClientChangesSettled()
                && archives.areSettled()
                && replicas.isSettled()
                && (migration == null || migration.settled());
    }

    /** Whether streams, indexes and sinks are settled, so that clients see no table update in progress. */
    public boolean areClientChangesSettled() {
        return streams.areSettled() && indexes.areSettled() && sinks.areSettled();
    }

    /**
     * Whether the consumers are settled, all index backfills are complete, and the table has received its initial items
     * from other regions.
     */
    public boolean areComplete() {
        return areSettled() && replicas.isFilled() && indexes.all().stream().noneMatch(TableIndex::isBackfilling);
    }

    /** Returns the consumers for a table definition. New indexes are numbered from {@code nextNumber}. */
    Consumers withDesired(TableDefinition definition, long nowMillis, int nextNumber) {
        Streams streamsAfter = streams.withDesired(definition.streamViewType(), nowMillis);
        GlobalIndexes indexesAfter = indexes.withDesired(definition.placedIndexes(), nextNumber);
        boolean same = streamsAfter.equals(streams) && indexes.matchDesired(definition.placedIndexes());
        return withVersion(same ? version : version + 1)
                .withStreams(streamsAfter)
                .withIndexes(indexesAfter);
    }

    /** Returns the consumers with exactly these sinks. An existing sink continues from its current position. */
    Consumers withDesiredSinks(List<StreamSink> wanted) {
        StreamSinks after = sinks.withDesired(wanted, version + 1);
        return withVersion(after.areSettled() ? version : version + 1).withSinks(after);
    }

    /** Returns the consumers with an additional archive. */
    Consumers archivedAs(String archive) {
        return withVersion(version + 1).withArchives(archives.with(archive));
    }

    /** Returns the consumers with an archive being stopped. */
    Consumers notArchivedAs(String archive) {
        return withVersion(version + 1).withArchives(archives.without(archive));
    }

    /** Returns the consumers after all groups have been informed of {@code settledVersion}. */
    Consumers settled(long settledVersion) {
        return settledVersion == version
                ? new Consumers(
                        version,
                        streams.settled(),
                        indexes.settled(),
                        sinks.settled(),
                        archives.settled(),
                        replicas.settled(true),
                        migration == null ? null : migration.settled(true))
                : this;
    }

    /** Returns the consumers without the given streams, which have no readable records left. */
    Consumers withoutStreams(Set<String> labels) {
        return withStreams(streams.without(labels));
    }

    /** Returns the consumers after an index has been backfilled or dropped. */
    Consumers withIndexFinished(int number) {
        return withIndexes(indexes.finished(number));
    }

    /** Returns the consumers with an updated state of the replica regions. */
    Consumers with(TableReplicas changed) {
        boolean news = changed.needPropagationAfter(replicas);
        return withVersion(news ? version + 1 : version).withReplicas(changed.settled(!news && replicas.isSettled()));
    }

    /** Returns the consumers with another state of the migration. Groups have no gate by the time it becomes null. */
    Consumers afterMigrationChange(Migration changedOrNull) {
        boolean news = changedOrNull != null && changedOrNull.needsPropagationAfter(migration);
        List<TableSink> started =
                sinks.all().stream().map(sink -> startedBy(changedOrNull, sink)).toList();
        return withVersion(news ? version + 1 : version)
                .withSinks(new StreamSinks(started))
                .withMigration(changedOrNull == null ? null : changedOrNull.settled(!news && migration.settled()));
    }

    /** A deferred sink starts under a new capture name, because a forced recovery may have closed the former one. */
    private TableSink startedBy(Migration changedOrNull, TableSink sink) {
        boolean starts = isDeferred(sink) && changedOrNull != null && !changedOrNull.defersSink(sink.since());
        return starts ? new TableSink(sink.sink(), version + 1, sink.status()) : sink;
    }

    private boolean isDeferred(TableSink sink) {
        return migration != null && migration.defersSink(sink.since());
    }

    /** The sinks for which groups keep changes. The others wait for the cutover of a migration. */
    public List<TableSink> capturedSinks() {
        return sinks.wanted().stream().filter(sink -> !isDeferred(sink)).toList();
    }

    /** The capture for the reverse replication of a migration, if there is one. */
    public List<Capture.Spec> migrationCaptures() {
        String name = migration == null ? null : migration.reverseCapture();
        return name == null ? List.of() : List.of(new Capture.Spec(name, new Images(false, true), Capture.Use.DELIVER));
    }

    /** The table numbers under which groups store the versions of items, for replicas and for a migration. */
    public IntStream versionNumbers() {
        return IntStream.concat(
                Stream.ofNullable(replicas.versioning()).mapToInt(VersioningSettings::number),
                Stream.ofNullable(migration).mapToInt(Migration::versionsNumber));
    }
}
