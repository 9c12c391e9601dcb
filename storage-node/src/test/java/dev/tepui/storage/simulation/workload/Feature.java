package dev.tepui.storage.simulation.workload;

import java.util.Set;
import java.util.function.Function;

/** What a seed can switch on. Puts, deletes and reads of single items are always used. */
public enum Feature {
    CONDITIONS,
    COUNTERS,
    BATCHES,
    PARTIQL,
    LEAP,
    REMOVAL,
    TRANSACTIONS(Transfers::new),
    INDEXES(Indexes::new),
    EXPIRY(Expiry::new),
    STREAMS(StreamReplay::new),
    SINKS(Sinks::new),
    BACKUPS(Backups::new),
    RECOVERY_POINTS(RecoveryPoints::new),
    ARCHIVE_OUTAGES(ArchiveOutages::new),
    EXPORTS(Exports::new),
    RESTORES_IN_PLACE(RestoresInPlace::new),
    BULK_PUTS(BulkPuts::new),
    MIGRATION(Migration::new),
    RECREATION(Recreation::new),
    REGIONS(Regions::new),
    SPLITS(Splits::new),
    MOVES(Moves::new),
    LARGE_ITEMS(LargeItems::new),
    AUTOSCALING(Autoscaling::new),
    OVERLOAD(Overload::new),
    UPGRADE(Upgrade::new),
    MEMBER_CHANGES(MemberChanges::new),
    ACCOUNTS(Neighbours::new),
    CACHE(CachedReads::new),
    UNDONE_DELETIONS(UndoneDeletions::new),
    UNDOS(Undos::new);

    private final Function<Scenario, Workload> workload;

    /** For a feature that only adds requests to {@link ItemClient}, or a phase to the run. */
    Feature() {
        this(scenario -> new Workload() {});
    }

    Feature(Function<Scenario, Workload> workload) {
        this.workload = workload;
    }

    /** Whether it makes a run much longer. Fewer seeds use such a feature. */
    public boolean isCostly() {
        return Set.of(LEAP, REMOVAL, REGIONS, MOVES, LARGE_ITEMS, OVERLOAD, UPGRADE, MEMBER_CHANGES, ARCHIVE_OUTAGES)
                .contains(this);
    }

    Workload workload(Scenario scenario) {
        return workload.apply(scenario);
    }
}
