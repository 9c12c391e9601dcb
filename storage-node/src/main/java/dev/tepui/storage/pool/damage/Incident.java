package dev.tepui.storage.pool.damage;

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

    /** The stages of a repair. */
    public enum Stage {
        /** The damaged data is still in use. */
        FOUND,
        /** Other members have verified copies, so the next start deletes the store. */
        REPLACEABLE,
        /** The member cannot start with the files, so the next start sets them aside. */
        UNUSABLE,
        /** The files are kept until other members have verified their copies. */
        SET_ASIDE,
        /** The damaged data is gone, and the member acquires the replicas that it lacks. */
        REBUILDING,
        REPAIRED;

        static final CodeTable<Stage> CODES = CodeTable.of(Stage.class, stage -> switch (stage) {
            case FOUND -> 0;
            case REPLACEABLE -> 1;
            case UNUSABLE -> 2;
            case SET_ASIDE -> 3;
            case REBUILDING -> 4;
            case REPAIRED -> 5;
        });
    }

    /** Whether the damaged data is still in its place. */
    public boolean isPresent() {
        return stage == Stage.FOUND || stage == Stage.REPLACEABLE || stage == Stage.UNUSABLE;
    }

    Incident in(Stage next, long nowMillis) {
        return new Incident(damage, foundAtMillis, next, nowMillis, groups, tables, incompleteTables);
    }

    public Incident withExtent(Damage.Extent extent) {
        return new Incident(
                damage.withExtent(extent), foundAtMillis, stage, changedAtMillis, groups, tables, incompleteTables);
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
