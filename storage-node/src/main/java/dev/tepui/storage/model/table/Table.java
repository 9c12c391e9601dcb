package dev.tepui.storage.model.table;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.migration.Migration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table's entry in the pool's catalogue.
 *
 * @param number the prefix of all its keys; allocated in ascending order and never reused. The table's local secondary
 *     indexes have the numbers that follow, see {@link #indexNumber}; its global ones are numbered separately
 * @param id the UUID that DescribeTable shows as TableId
 * @param resource the UID of the Kubernetes resource that owns it, or null
 * @param createdAtMillis the time when it was declared, epoch milliseconds
 * @param history the times of its capacity changes
 * @param consumers its streams, global secondary indexes and sinks
 * @param timeToLive its TTL state
 * @param continuousBackups its point-in-time recovery state
 * @param generation its role in a restore in place
 * @param hashSeed the number that is hashed with each partition key: the table's own, or the seed of the table from
 *     which it was restored, so that the archive's items arrived in key order
 */
@RecordBuilder
public record Table(
        int number,
        String id,
        TableDefinition definition,
        Status status,
        String resource,
        long createdAtMillis,
        CapacityHistory history,
        Consumers consumers,
        TimeToLive timeToLive,
        ContinuousBackups continuousBackups,
        Generation generation,
        int hashSeed)
        implements TableBuilder.With {
    /** The DynamoDB table statuses that can occur here. */
    public enum Status {
        /** Declared but not ready for items, because not all groups capture changes for its consumers yet. */
        CREATING,
        /** Ready. */
        ACTIVE,
        /** Being emptied; no item operation is accepted. */
        DELETING,
        /** Its initial items are being restored from a backup or imported from files; clients see CREATING. */
        LOADING;

        /** Returns the status name that DynamoDB clients see. */
        public String shown() {
            return this == LOADING ? CREATING.name() : name();
        }
    }

    /** A table that has never been restored. */
    public Table(
            int number,
            String id,
            TableDefinition definition,
            Status status,
            String resource,
            long createdAtMillis,
            CapacityHistory history,
            Consumers consumers,
            TimeToLive timeToLive,
            ContinuousBackups continuousBackups) {
        this(
                number,
                id,
                definition,
                status,
                resource,
                createdAtMillis,
                history,
                consumers,
                timeToLive,
                continuousBackups,
                Generation.FIRST,
                number);
    }

    /** A table without continuous backups. */
    public Table(
            int number,
            String id,
            TableDefinition definition,
            Status status,
            String resource,
            long createdAtMillis,
            CapacityHistory history,
            Consumers consumers,
            TimeToLive timeToLive) {
        this(
                number,
                id,
                definition,
                status,
                resource,
                createdAtMillis,
                history,
                consumers,
                timeToLive,
                ContinuousBackups.NONE);
    }

    /** Creates a new table. */
    public Table(
            int number, String id, TableDefinition definition, Status status, String resource, long createdAtMillis) {
        this(
                number,
                id,
                definition,
                status,
                resource,
                createdAtMillis,
                CapacityHistory.ofNewTable(definition, createdAtMillis),
                archived(
                        Consumers.NONE
                                .with(definition.replicas().isEmpty() ? TableReplicas.NONE : TableReplicas.AWAITED)
                                .withDesired(definition, createdAtMillis, number + numbersTaken(definition)),
                        ContinuousBackups.NONE,
                        ContinuousBackups.NONE.withDesired(definition.options().continuousBackups(), createdAtMillis)),
                TimeToLive.NONE.withDesired(definition.timeToLiveAttribute()),
                ContinuousBackups.NONE.withDesired(definition.options().continuousBackups(), createdAtMillis));
    }

    /** Returns a copy with another definition. New global indexes are numbered from {@code nextNumber}. */
    public Table with(TableDefinition changed, long nowMillis, int nextNumber) {
        ContinuousBackups backups =
                continuousBackups.withDesired(changed.options().continuousBackups(), nowMillis);
        Consumers known = consumers.with(consumers.replicas().changed(definition, changed, nowMillis));
        return TableBuilder.builder(this)
                .definition(changed)
                .history(history.after(definition, changed, nowMillis))
                .consumers(archived(known.withDesired(changed, nowMillis, nextNumber), continuousBackups, backups))
                .timeToLive(timeToLive.withDesired(changed.timeToLiveAttribute()))
                .continuousBackups(backups)
                .build();
    }

    /** Returns the consumers with the PITR archive of {@code before} replaced by that of {@code after}. */
    private static Consumers archived(Consumers consumers, ContinuousBackups before, ContinuousBackups after) {
        if (Objects.equals(before.archive(), after.archive())) {
            return consumers;
        }
        Consumers ended = before.enabled() ? consumers.notArchivedAs(before.archive()) : consumers;
        return after.enabled() ? ended.archivedAs(after.archive()) : ended;
    }

    /** Returns a copy with an additional archive. */
    public Table archivedAs(String archive) {
        return activatedWith(consumers.archivedAs(archive));
    }

    /** Returns a copy with an archive being stopped. */
    public Table notArchivedAs(String archive) {
        return activatedWith(consumers.notArchivedAs(archive));
    }

    /** Returns a copy whose continuous backups restart from scratch, discarding the existing archive. */
    public Table withBackupsRestarted(long nowMillis) {
        ContinuousBackups fromScratch = continuousBackups.restarted(nowMillis);
        return withConsumers(archived(consumers, continuousBackups, fromScratch))
                .withContinuousBackups(fromScratch);
    }

    /** Returns a copy with exactly these sinks. */
    public Table withSinks(List<StreamSink> sinks) {
        List<StreamSink> present =
                consumers.sinks().wanted().stream().map(TableSink::sink).toList();
        return sinks.equals(present) ? this : activatedWith(consumers.withDesiredSinks(sinks));
    }

    /** Returns a copy whose sinks have the new names that they have in a desired list. */
    public Table withSinkNamesOf(List<StreamSink> desired) {
        return withConsumers(consumers.withSinks(consumers.sinks().withNamesOf(desired)));
    }

    /** Returns how many table numbers the new global secondary and vector indexes of a definition need. */
    public int numbersTakenBy(TableDefinition changed) {
        return consumers.indexes().numbersTakenBy(changed.placedIndexes());
    }

    /** Whether a change to streams or indexes must wait for one that is in progress. */
    public boolean mustWaitFor(TableDefinition wanted) {
        boolean same = Objects.equals(definition.streamViewType(), wanted.streamViewType())
                && definition.placedIndexes().equals(wanted.placedIndexes());
        boolean nameIsTaken = wanted.placedIndexes().stream()
                .map(index -> consumers.indexes().find(index.name()))
                .anyMatch(index -> index != null && !index.isWanted());
        return !same && (nameIsTaken || !consumers.areClientChangesSettled());
    }

    /** Returns a copy with other continuous backups and archives. */
    public Table with(ContinuousBackups backups, TableArchives archives) {
        return withConsumers(consumers.withArchives(archives)).withContinuousBackups(backups);
    }

    /** Whether both are generations of one table. The switch of a restore in place keeps the creation time. */
    public boolean isGenerationOf(Table other) {
        return name().equals(other.name()) && createdAtMillis == other.createdAtMillis;
    }

    /**
     * Returns this new table in the LOADING status, for a restore or import. Its consumers get a non-zero version, so
     * that groups which know that version know that clients may write.
     */
    public Table loading() {
        Consumers known = consumers.version() > 0 ? consumers : consumers.withVersion(1);
        return withStatus(Status.LOADING).activatedWith(known);
    }

    /**
     * Returns a copy after all initial items have been loaded. The table is not ready until all groups have been
     * informed of its consumers; from then on they reject initial items, which could overwrite client writes.
     */
    public Table withLoadFinished() {
        return withStatus(Status.CREATING);
    }

    /** Returns this new table without initial items. It is active immediately if it has no consumers. */
    public Table activatedIfReady() {
        return activatedWith(consumers);
    }

    /** A new table becomes active as soon as its consumers are complete. */
    private Table activatedWith(Consumers changed) {
        return withStatus(status == Status.CREATING && changed.areComplete() ? Status.ACTIVE : status)
                .withConsumers(changed);
    }

    /** Returns a copy with the replica region state that the catalogue has stored. */
    public Table withStored(TableReplicas replicas) {
        return withConsumers(consumers.withReplicas(replicas));
    }

    /** Returns a copy with the migration that the catalogue has stored. */
    public Table withStored(Migration migration) {
        return withConsumers(consumers.withMigration(migration));
    }

    /** Returns a copy with another state of its migration, or without one. */
    public Table withMigration(Migration changedOrNull) {
        return activatedWith(consumers.afterMigrationChange(changedOrNull));
    }

    /** The table's live migration, or null. */
    public Migration migration() {
        return consumers.migration();
    }

    /** Whether a migration rejects client writes and pauses expiry. */
    public boolean isWriteProtected() {
        return migration() != null && migration().isWriteProtected();
    }

    /** Returns a copy with additional stored indexes. */
    public Table withStored(List<TableIndex> moreIndexes) {
        List<TableIndex> all = Stream.concat(consumers.indexes().all().stream(), moreIndexes.stream())
                .toList();
        return withConsumers(consumers.withIndexes(new GlobalIndexes(all)));
    }

    /** Returns a copy with an updated state of the replica regions. */
    public Table with(TableReplicas replicas) {
        return activatedWith(consumers.with(replicas));
    }

    /** Returns a copy after all groups have been informed of {@code version} of {@link #consumers}. */
    public Table withConsumersSettled(long version) {
        return activatedWith(consumers.settled(version));
    }

    /** Like {@link #withConsumersSettled}, but the new global indexes wait for sorted runs. */
    public Table withIndexesLoading(long version) {
        return version == consumers.version()
                ? activatedWith(
                        consumers.withIndexes(consumers.indexes().loading()).settled(version))
                : this;
    }

    /** Returns a copy after the sorted runs of an index have ended. */
    public Table withIndexLoaded(int index) {
        return withConsumers(consumers.withIndexes(consumers.indexes().loaded(index)));
    }

    /** Returns a copy after all groups have fully applied {@code version} of the time to live setting. */
    public Table withTimeToLiveSettled(long version) {
        return withTimeToLive(timeToLive.settled(version));
    }

    /** Returns a copy without the given streams, which have no readable records left. */
    public Table withoutStreams(Set<String> labels) {
        return activatedWith(consumers.withoutStreams(labels));
    }

    /** Returns a copy after a global secondary index has been backfilled or dropped. */
    public Table withIndexFinished(int index) {
        return activatedWith(consumers.withIndexFinished(index));
    }

    public Streams streams() {
        return consumers.streams();
    }

    /** The prefix of the keys of the n-th local secondary index, counted from 0. */
    public int indexNumber(int position) {
        return number + 1 + position;
    }

    /** Returns how many consecutive numbers a table takes: its own and one per local secondary index. */
    public static int numbersTaken(TableDefinition definition) {
        return 1 + definition.localIndexes().size();
    }

    /** Returns the schemas of the vector indexes that are not being deleted. */
    public List<IndexSchema> vectorSchemas() {
        return consumers.indexes().all().stream()
                .filter(index -> index.isWanted() && index.definition() instanceof VectorIndex)
                .map(index -> index.schema(definition))
                .toList();
    }

    /** The name in the catalogue, which is qualified if the table is a tenant's. */
    public String name() {
        return definition.name();
    }

    /** The name that clients see. */
    public String localName() {
        return Account.localName(name());
    }

    public Account account() {
        return Account.of(name());
    }

    /** The numbers of the table and of all its indexes. */
    public IntStream numbers() {
        return IntStream.concat(
                IntStream.range(number, number + numbersTaken(definition)),
                consumers.indexes().all().stream().mapToInt(TableIndex::number));
    }
}
