package dev.tepui.storage.simulation.workload;

import java.util.function.Function;

/** What a seed can switch on. Puts, deletes and reads of single items are always used. */
public enum Feature {
    CONDITIONS,
    COUNTERS,
    BATCHES,
    PARTIQL,
    TRANSACTIONS(Transfers::new),
    INDEXES(Indexes::new),
    EXPIRY(Expiry::new),
    STREAMS(StreamReplay::new),
    SINKS(Sinks::new),
    BACKUPS(Backups::new),
    RECOVERY_POINTS(RecoveryPoints::new),
    RESTORES_IN_PLACE(RestoresInPlace::new),
    BULK_PUTS(BulkPuts::new),
    MIGRATION(Migration::new),
    RECREATION(Recreation::new),
    REGIONS(Regions::new),
    SPLITS(Splits::new),
    MOVES(Moves::new),
    OVERLOAD(Overload::new);

    private final Function<Scenario, Workload> workload;

    /** For a feature that only adds kinds of request to {@link ItemClient}. */
    Feature() {
        this(scenario -> new Workload() {});
    }

    Feature(Function<Scenario, Workload> workload) {
        this.workload = workload;
    }

    Workload workload(Scenario scenario) {
        return workload.apply(scenario);
    }
}
