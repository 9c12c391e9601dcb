package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.RecoveryWindow;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The list of a pool's tables that can be restored after the pool is lost. Layout: {@code 01 · written at 8 · tables
 * (table · archive · latest 8) · taken over (pool …)}. From pool version 10 on it begins with 02, and each table ends
 * with its recovery window.
 *
 * @param writtenAtMillis the write time in epoch milliseconds. A live pool writes its state every minute, so this is
 *     also a heartbeat
 * @param tables the tables with continuous backups
 * @param takenOver the IDs of lost pools whose backups this pool has taken over
 */
public record PoolState(long writtenAtMillis, List<RestorableTable> tables, List<String> takenOver) {
    private static final int VERSION = 1;
    private static final int WITH_WINDOWS = 2;

    /**
     * A table that is continuously archived.
     *
     * @param latestMillis the latest recovery point, a whole second
     * @param window the earlier recovery points; null in the states of pools before version 10
     */
    public record RestorableTable(Table table, Archive archive, long latestMillis, RecoveryWindow window) {

        /**
         * The SYSTEM backup with which a successor retains the table's recovery window. Blocks if the window is not
         * recorded, because it is then derived from listings of the archive.
         *
         * @param nowMillis the backup expires one recovery period after this time
         */
        public Backup toBackup(ObjectStore store, long nowMillis) {
            return Backup.ofEndedArchive(
                    table, archive, latestMillis, window == null ? inspect(store) : window, nowMillis);
        }

        private RecoveryWindow inspect(ObjectStore store) {
            long oldestMillis = table.continuousBackups().oldestRecoveryPoint(latestMillis);
            List<ArchiveGap> gaps = IntStream.range(0, archive.groups())
                    .mapToObj(group -> ArchiveInspection.of(store, archive, group, oldestMillis))
                    .flatMap(inspection -> inspection.gaps().stream())
                    .toList();
            // The time before a group's first full copy precedes the window; it is not a gap in it.
            long firstMillis = gaps.stream()
                    .filter(gap -> gap.fromMillis() == oldestMillis)
                    .mapToLong(ArchiveGap::untilMillis)
                    .reduce(oldestMillis, Math::max);
            return firstMillis > latestMillis
                    ? null
                    : new RecoveryWindow(
                            firstMillis,
                            gaps.stream()
                                    .filter(gap -> gap.untilMillis() > firstMillis)
                                    .toList());
        }
    }

    void put(BinaryWriter out) {
        boolean hasWindows = tables.stream().anyMatch(table -> table.window() != null);
        out.putByte(hasWindows ? WITH_WINDOWS : VERSION)
                .putLong(writtenAtMillis)
                .putVarint(tables.size());
        for (RestorableTable one : tables) {
            TableCodec.put(out, one.table());
            BackupCodec.put(out, one.archive()).putLong(one.latestMillis());
            if (hasWindows) {
                BackupCodec.put(out, one.window());
            }
        }
        out.putStrings(takenOver);
    }

    static PoolState get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION && version != WITH_WINDOWS) {
            throw new EncodingException("unsupported pool state version " + version);
        }
        return new PoolState(
                in.getLong(),
                in.getList(one -> new RestorableTable(
                        TableCodec.get(one),
                        BackupCodec.getArchive(one),
                        one.getLong(),
                        version == VERSION ? null : BackupCodec.getWindow(one))),
                in.getList(BinaryReader::getString));
    }
}
