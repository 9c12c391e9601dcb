package dev.tepui.storage.pool.integrity.damage;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One damage and the progress of its repair.
 *
 * @param groups the affected groups; empty while they are unknown
 * @param tables the names of the affected tables, as far as they are known
 * @param incompleteTables the numbers of the tables and indexes that have lost a write because of the damage
 * @param changedAtMillis when it reached its stage
 */
public record Incident(
        Damage damage,
        long foundAtMillis,
        Stage stage,
        long changedAtMillis,
        List<Integer> groups,
        List<String> tables,
        List<Integer> incompleteTables) {

    private static final CodeTable<Damage.Extent> EXTENTS =
            CodeTable.of(Damage.Extent.class, extent -> switch (extent) {
                case FILE -> 0;
                case RECORDS -> 1;
                case TABLE_FILE -> 2;
                case STORE -> 3;
                case LOG -> 4;
                case DIRECTORY -> 5;
            });

    private static final CodeTable<Damage.Finder> FINDERS =
            CodeTable.of(Damage.Finder.class, finder -> switch (finder) {
                case REQUEST -> 0;
                case COMPACTION -> 1;
                case STARTUP -> 2;
                case SCRUB -> 3;
                case SNAPSHOT -> 4;
                case REPLICATION -> 5;
                case COMPARISON -> 6;
            });

    /** The stages of a repair. {@link RepairTransition} leads from one to the next. */
    public enum Stage {
        /** A read has failed with an error that may pass. This stage is never stored. */
        SUSPECTED,
        /** The data is corrupt or its read error persists. It is still in its place. */
        CONFIRMED,
        /** Other members have verified copies, so the next start deletes the store. */
        REPLACEABLE,
        /** This process cannot start with the files, so its next attempt sets them aside. */
        UNUSABLE,
        /** The files are kept until other members have verified their copies. */
        SET_ASIDE,
        /** The damaged data is gone, and the member acquires the replicas that it lacks. */
        REBUILDING,
        REPAIRED;

        static final CodeTable<Stage> CODES = CodeTable.of(Stage.class, stage -> switch (stage) {
            case CONFIRMED -> 0;
            case REPLACEABLE -> 1;
            case UNUSABLE -> 2;
            case SET_ASIDE -> 3;
            case REBUILDING -> 4;
            case REPAIRED -> 5;
            case SUSPECTED -> 6;
        });

        public boolean isOpenToReview() {
            return this == SUSPECTED || this == CONFIRMED;
        }
    }

    /** A read error is damage when it has lasted this long. Cloud volumes often fail for a few seconds. */
    public static final long PERSISTENT_MILLIS = 20_000;

    /** A file that has been rewritten or is being received again needs no further step. */
    static Incident of(Damage damage, long nowMillis) {
        Stage stage = damage.extent() == Damage.Extent.FILE
                ? Stage.REBUILDING
                : damage.isReadError() ? Stage.SUSPECTED : Stage.CONFIRMED;
        return new Incident(damage, nowMillis, stage, nowMillis, List.of(), List.of(), List.of());
    }

    /**
     * Returns the incident after its data has been read again; empty if it is withdrawn. One that has cost a write
     * stays.
     *
     * @param found the damage that the read has met, if any
     */
    Optional<Incident> afterRecheck(Optional<Damage> found, long nowMillis) {
        if (!stage.isOpenToReview() || found.isEmpty() && !incompleteTables.isEmpty()) {
            return Optional.of(this);
        }
        // A clock that has been set back must not keep a suspicion open.
        boolean persists = Math.abs(nowMillis - foundAtMillis) >= PERSISTENT_MILLIS;
        return found.map(this::withDamage)
                .map(now -> stage == Stage.SUSPECTED && (persists || !now.damage.isReadError())
                        ? now.after(RepairTransition.ERROR_PERSISTED, nowMillis)
                        : now);
    }

    /** Whether the damaged data is still in its place. */
    public boolean isPresent() {
        return stage.isOpenToReview() || stage == Stage.REPLACEABLE || stage == Stage.UNUSABLE;
    }

    public boolean isInLog() {
        return damage.extent() == Damage.Extent.LOG;
    }

    /** Throws if the transition is not legal. */
    Incident after(RepairTransition transition, long nowMillis) {
        if (!transition.isLegalIn(stage)) {
            throw new IllegalStateException("a repair in " + stage + " cannot take " + transition + ": " + damage);
        }
        return new Incident(damage, foundAtMillis, transition.to(), nowMillis, groups, tables, incompleteTables);
    }

    public Incident withExtent(Damage.Extent extent) {
        return withDamage(damage.withExtent(extent));
    }

    Incident withDamage(Damage other) {
        return new Incident(other, foundAtMillis, stage, changedAtMillis, groups, tables, incompleteTables);
    }

    public Incident affecting(List<Integer> affectedGroups, List<String> affectedTables) {
        return new Incident(
                damage, foundAtMillis, stage, changedAtMillis, affectedGroups, affectedTables, incompleteTables);
    }

    public Incident withIncompleteTables(List<Integer> more) {
        List<Integer> all = Stream.concat(incompleteTables.stream(), more.stream())
                .distinct()
                .toList();
        return new Incident(damage, foundAtMillis, stage, changedAtMillis, groups, tables, all);
    }

    void put(BinaryWriter out, Path root) {
        out.putCode(EXTENTS, damage.extent()).putCode(FINDERS, damage.finder());
        out.putOptionalString(fileIn(root));
        put(out, damage.range());
        put(out, damage.unreadable());
        out.putLong(foundAtMillis).putCode(Stage.CODES, stage).putLong(changedAtMillis);
        out.putList(groups, out::putInt).putStrings(tables).putList(incompleteTables, out::putInt);
    }

    /** The damaged file relative to the data directory; null if there is none. */
    public String fileIn(Path root) {
        return damage.file() == null
                ? null
                : root.relativize(damage.file().toAbsolutePath()).toString();
    }

    private static void put(BinaryWriter out, Store.Range rangeOrNull) {
        out.putBoolean(rangeOrNull != null);
        if (rangeOrNull != null) {
            out.putString(rangeOrNull.family().diskName())
                    .putBytes(rangeOrNull.from())
                    .putBytes(rangeOrNull.to());
        }
    }

    static Incident get(BinaryReader in, Path root) {
        Damage damage = new Damage(
                in.getCode(EXTENTS),
                in.getCode(FINDERS),
                Optional.ofNullable(in.getOptionalString()).map(root::resolve).orElse(null),
                getRange(in),
                getRange(in));
        return new Incident(
                damage,
                in.getLong(),
                in.getCode(Stage.CODES),
                in.getLong(),
                in.getList(BinaryReader::getInt),
                in.getList(BinaryReader::getString),
                in.getList(BinaryReader::getInt));
    }

    private static Store.Range getRange(BinaryReader in) {
        return in.getBoolean() ? new Store.Range(Family.named(in.getString()), in.getBytes(), in.getBytes()) : null;
    }
}
