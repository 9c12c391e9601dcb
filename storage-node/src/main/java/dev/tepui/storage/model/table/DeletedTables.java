package dev.tepui.storage.model.table;

import java.util.List;

/** Computes a table's record at each step of its deletion. Pure. */
public final class DeletedTables {
    private DeletedTables() {}

    /**
     * A table that stops or starts to serve. Its consumers get a new version, with which groups recognize a late
     * command that would seal or open it.
     */
    public static Table turn(Table table, Table.Status status, Generation.Phase phase) {
        Consumers consumers = table.consumers();
        return in(table, status, phase).withConsumers(consumers.withVersion(consumers.version() + 1));
    }

    /** The table in another status and phase. */
    public static Table in(Table table, Table.Status status, Generation.Phase phase) {
        return table.withStatus(status).withGeneration(table.generation().in(phase));
    }

    /** A table whose streams end at a time. Streams that have ended earlier stay as they are. */
    public static Table withStreamsEnded(Table table, long millis) {
        return table.withConsumers(table.consumers().withStreams(table.streams().withDesired(null, millis)));
    }

    /** A table without streams, of which nothing will remain. */
    public static Table withoutStreams(Table table) {
        return table.withConsumers(table.consumers().withStreams(Streams.NONE));
    }

    /** A table whose deletion does not wait for a backup of its recovery window. */
    public static Table withoutRecoveryWindow(Table table) {
        ContinuousBackups backups = table.continuousBackups();
        return backups.enabled()
                ? table.notArchivedAs(backups.archive()).withContinuousBackups(ContinuousBackups.NONE)
                : table;
    }

    /** What remains of a table whose items are dropped: its streams, and the tags and policies that protect them. */
    public static Table streamsOf(Table table, long nowMillis) {
        TableDefinition.Options options = table.definition().options();
        Streams streams = table.streams().withDesired(null, nowMillis);
        return TableBuilder.builder(table)
                .definition(table.definition()
                        .withGlobalIndexes(List.of())
                        .withOptions(TableDefinition.Options.NONE
                                .withTags(options.tags())
                                .withPolicies(options.policies())))
                .status(Table.Status.ACTIVE)
                .resource(null)
                .consumers(Consumers.NONE
                        .withVersion(table.consumers().version() + 1)
                        .withStreams(streams))
                .timeToLive(TimeToLive.NONE)
                .continuousBackups(ContinuousBackups.NONE)
                .generation(Generation.of(Generation.Phase.ENDED))
                .build();
    }
}
