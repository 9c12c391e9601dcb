package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.feature.backup.file.PoolState.RestorableTable;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.task.OperationalException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Periodically writes the pool's state to the object store: which tables can be restored without this pool, and up to
 * which recovery point. The state also serves as the pool's heartbeat.
 */
final class PoolStateWriter implements ArchiveTask {
    /** How often a run checks whether a state is due. */
    private static final long PERIOD_MILLIS = 250;

    /** A state is written once per archive interval, within these bounds. The upper one is the pool's heartbeat. */
    private static final long INTERVAL_MIN_MILLIS = 5_000;

    private static final long INTERVAL_MAX_MILLIS = 60_000;
    private static final long URGENT_INTERVAL_MILLIS = 500;
    private static final long SECOND_MILLIS = 1_000;

    /**
     * A state as it was read back from the store.
     *
     * @param atMillis when it was collected, by the scheduler's clock
     * @param replacedAgeMillis the age of the previous state's recovery point when this one replaced it
     */
    private record Verified(PoolState state, long atMillis, long replacedAgeMillis) {}

    private final ArchiveContext parts;
    private final UrgentArchiveLease urgency;
    private volatile Verified verified;

    /** The last catalogue version whose tables were all in the state. Writing a state raises the version. */
    private long coveredVersion = -1;

    PoolStateWriter(ArchiveContext parts, UrgentArchiveLease urgency) {
        this.parts = parts;
        this.urgency = urgency;
    }

    @Override
    public Schedule schedule() {
        return new Schedule("archive-state-noting", PERIOD_MILLIS, ArchiveThreads.Lane.CATALOGUE);
    }

    @Override
    public boolean isNeededForRecovery() {
        return true;
    }

    @Override
    public void run() {
        long now = parts.catalogue().poolTime().millis().orElse(0);
        long began = parts.scheduler().nowMillis();
        Catalogue catalogue = parts.catalogue().current().get();
        if (now == 0 || verified != null && !isDue(catalogue, began - verified.atMillis())) {
            return;
        }
        PoolFiles files = parts.location().files();
        List<RestorableTable> tables = restorableTables(catalogue, now);
        PoolState before = files.intactState();
        if (before == null) {
            LostPoolTakeover.notePredecessors(parts);
        }
        write(parts, new PoolState(now, tables, before == null ? List.of() : before.takenOver()));
        PoolState stored = files.state();
        if (stored == null || stored.writtenAtMillis() < now) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNAVAILABLE,
                    "the object store accepted the pool's state, but does not return it",
                    null);
        }
        long replacedAt = now + parts.scheduler().nowMillis() - began;
        verified = new Verified(
                stored,
                began,
                before == null ? 0 : RecoveryCoverage.of(catalogue, before).ageMillis(replacedAt));
    }

    /** Checks the state's age first, because the search for a missing table reads all tables. */
    private boolean isDue(Catalogue catalogue, long ageMillis) {
        if (urgency.isActive()) {
            return ageMillis >= URGENT_INTERVAL_MILLIS;
        }
        return ageMillis >= INTERVAL_MIN_MILLIS && (ageMillis >= heartbeatMillis(parts) || isTableMissing(catalogue));
    }

    private boolean isTableMissing(Catalogue catalogue) {
        if (catalogue.version() != coveredVersion
                && RecoveryCoverage.of(catalogue, verified.state())
                        .missingTables()
                        .isEmpty()) {
            coveredVersion = catalogue.version();
        }
        return catalogue.version() != coveredVersion;
    }

    /** The longest regular pause between two states. */
    static long heartbeatMillis(ArchiveContext parts) {
        return Math.clamp(parts.pace().copyMillis(), INTERVAL_MIN_MILLIS, INTERVAL_MAX_MILLIS);
    }

    /** Null unless this member leads the catalogue and has written a state, and a table has point-in-time recovery. */
    VerifiedRpo rpo() {
        Verified last = verified;
        OptionalLong now = parts.catalogue().poolTime().millis();
        if (last == null || now.isEmpty() || !parts.leads().test(Replica.CATALOGUE)) {
            return null;
        }
        RecoveryCoverage coverage =
                RecoveryCoverage.of(parts.catalogue().current().get(), last.state());
        if (coverage.recoveryPointMillis().isEmpty()) {
            return coverage.missingTables().isEmpty() ? null : new VerifiedRpo(null, coverage.missingTables());
        }
        long worstMillis = Math.max(coverage.ageMillis(now.getAsLong()), last.replacedAgeMillis());
        return new VerifiedRpo(Math.ceilDiv(worstMillis, SECOND_MILLIS), coverage.missingTables());
    }

    private List<RestorableTable> restorableTables(Catalogue catalogue, long now) {
        List<RestorableTable> tables = new ArrayList<>();
        for (Table table : catalogue.allTables()) {
            RestorableTimes times = parts.threads().await(RestorableTimes.of(parts.groups(), table, now));
            if (times.areKnown()) {
                Archive archive = times.archive(parts.location().files().pool(), table);
                Backup ended = Backup.ofEndedArchive(table, archive, times.latestMillis(), times.window(), now);
                tables.add(new RestorableTable(table, ended.archive(), times.latestMillis(), ended.window()));
            }
        }
        Catalogue later = parts.latest();
        if (tables.stream().anyMatch(table -> !table.archive().layout().equals(parts.layout(later)))) {
            throw new OperationalException("a group was split while the pool state was collected");
        }
        return tables;
    }

    /**
     * Writes a state under a new version of the catalogue, also when nothing has changed: see {@link StalePoolGuard}.
     */
    static void write(ArchiveContext parts, PoolState state) {
        ForgottenBackups.adopt(parts);
        parts.threads().await(parts.groups().write(Replica.CATALOGUE, new Command.KeepBackups(List.of())));
        parts.location().files().add(state, parts.latest().version());
    }
}
