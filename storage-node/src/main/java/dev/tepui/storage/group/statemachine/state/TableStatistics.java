package dev.tepui.storage.group.statemachine.state;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.MigrationCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.VersionTimestampCodec;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.region.VersioningSettings;

/**
 * A group's statistics and settings for one table. Invariant: the count and size are exactly those of the table's items
 * in the group. The exception is a table that existed when the group was split or was created by a split. Then only the
 * sums over all groups are exact, because a split does not count the items in each half.
 *
 * @param split whether only the sums are exact; one group's numbers may then be negative
 * @param items the number of items
 * @param bytes their size, as DynamoDB calculates it
 * @param images the images to record for every change; null if no consumer needs changes
 * @param expiresBy the TTL attribute; null if items do not expire
 * @param stamping the settings for version timestamps; null if the table is not replicated to other regions
 * @param gate who may write during a live migration; null if there is none
 * @param marksWrites whether an undo needs to know which items are written
 */
public record TableStatistics(
        Access access,
        boolean split,
        long items,
        long bytes,
        Images images,
        String expiresBy,
        VersioningSettings stamping,
        MigrationGate gate,
        boolean marksWrites) {
    public static final TableStatistics NONE =
            new TableStatistics(Access.OPEN, false, 0, 0, null, null, null, null, false);
    public static final TableStatistics DROPPED =
            new TableStatistics(Access.DROPPED, false, 0, 0, null, null, null, null, false);

    /** Of a deleted table whose streams remain. */
    public static final TableStatistics EMPTIED =
            new TableStatistics(Access.EMPTIED, false, 0, 0, null, null, null, null, false);

    private static final int VERSION = 1;
    private static final int SPLIT = 2;
    private static final int STAMPED = 3;
    private static final int GATED = 4;

    /** Added to the version. From pool version 16. */
    private static final int MARKS_WRITES = 0x10;

    /** The access state of the items. Only a forced recovery returns a sealed table to {@code OPEN}. */
    public enum Access {
        OPEN(0),
        /** There are no items, and writes are rejected. */
        DROPPED(1),
        /** A restore in place has replaced the items: only archiving reads them. From pool version 10. */
        SEALED(2),
        /** The items are dropped, but the change log can be read. */
        EMPTIED(3),
        /** As {@link #SEALED}, for a deleted table, which may be opened again. From pool version 16. */
        SUSPENDED(4);

        static final CodeTable<Access> CODES = CodeTable.of(Access.class, access -> access.code);

        private final int code;

        Access(int code) {
            this.code = code;
        }
    }

    public TableStatistics {
        if (!split && (items < 0 || bytes < 0)) {
            throw new IllegalStateException("broken invariant: a table of " + items + " items and " + bytes + " bytes");
        }
    }

    public static TableStatistics of(PointView view, int group, int table) {
        byte[] value = view.get(Family.STATISTICS, StoreLayout.statistics(group, table));
        return value == null ? NONE : decode(value);
    }

    public static TableStatistics of(ReadView view, int group, int table) {
        return of((PointView) view::get, group, table);
    }

    public static TableStatistics decode(byte[] value) {
        BinaryReader in = new BinaryReader(value);
        int first = in.getByte();
        int version = first & ~MARKS_WRITES;
        if (version < VERSION || version > GATED) {
            throw new EncodingException("statistics of unknown version " + first);
        }
        Access access = in.getCode(Access.CODES, "table access");
        boolean split = version >= STAMPED ? in.getBoolean() : version == SPLIT;
        TableStatistics statistics = new TableStatistics(
                access,
                split,
                split ? in.getSigned() : in.getVarint(),
                split ? in.getSigned() : in.getVarint(),
                ChangeCodec.getImages(in),
                in.getOptionalString(),
                version == STAMPED || version == GATED && in.getBoolean()
                        ? VersionTimestampCodec.getVersioning(in)
                        : null,
                version == GATED ? MigrationCodec.getGate(in) : null,
                first != version);
        in.expectEnd();
        return statistics;
    }

    public byte[] encode() {
        int version = gate != null ? GATED : stamping != null ? STAMPED : split ? SPLIT : VERSION;
        BinaryWriter out = new BinaryWriter(version < STAMPED ? 16 : 48)
                .putByte(marksWrites ? version | MARKS_WRITES : version)
                .putCode(Access.CODES, access);
        if (version >= STAMPED) {
            out.putBoolean(split);
        }
        if (split) {
            out.putSigned(items).putSigned(bytes);
        } else {
            out.putVarint(items).putVarint(bytes);
        }
        ChangeCodec.putImages(out, images);
        out.putOptionalString(expiresBy);
        if (gate != null) {
            out.putBoolean(stamping != null);
        }
        if (stamping != null) {
            VersionTimestampCodec.put(out, stamping);
        }
        if (gate != null) {
            MigrationCodec.put(out, gate);
        }
        return out.toByteArray();
    }

    public boolean dropped() {
        return access == Access.DROPPED;
    }

    /** Whether the group has dropped the items, with or without the change log. */
    public boolean lacksItems() {
        return access == Access.DROPPED || access == Access.EMPTIED;
    }

    /** Whether clients may read and write the items. */
    public boolean isOpen() {
        return access == Access.OPEN;
    }

    /** Whether a migration keeps clients and expiry from changing the items. */
    public boolean isWriteProtected() {
        return gate != null && gate.writer() != MigrationGate.Writer.APPLICATION;
    }

    public TableStatistics withGate(MigrationGate gateOrNull) {
        return new TableStatistics(access, split, items, bytes, images, expiresBy, stamping, gateOrNull, marksWrites);
    }

    public TableStatistics withMarksWrites(boolean marks) {
        return new TableStatistics(access, split, items, bytes, images, expiresBy, stamping, gate, marks);
    }

    public TableStatistics with(Access changed) {
        return new TableStatistics(changed, split, items, bytes, images, expiresBy, stamping, gate, marksWrites);
    }

    public TableStatistics plus(long moreItems, long moreBytes) {
        return counting(split, items + moreItems, bytes + moreBytes);
    }

    private TableStatistics counting(boolean isSplit, long allItems, long allBytes) {
        return new TableStatistics(access, isSplit, allItems, allBytes, images, expiresBy, stamping, gate, marksWrites);
    }

    public TableStatistics with(Images wanted, VersioningSettings stampingOrNull) {
        return new TableStatistics(access, split, items, bytes, wanted, expiresBy, stampingOrNull, gate, marksWrites);
    }

    public TableStatistics withExpiresBy(String attributeOrNull) {
        return new TableStatistics(access, split, items, bytes, images, attributeOrNull, stamping, gate, marksWrites);
    }

    /** Returns the share of a group that takes over {@code part} of {@code all} hashes. */
    public TableStatistics share(int part, int all) {
        // If the table is empty, the numbers of both groups stay exact.
        return items == 0 && bytes == 0 ? this : counting(true, share(items, part, all), share(bytes, part, all));
    }

    private static long share(long number, int part, int all) {
        return number / all * part + number % all * part / all;
    }

    /** Returns what remains after another group has taken its share. */
    public TableStatistics without(TableStatistics share) {
        return share == this ? this : counting(true, items - share.items, bytes - share.bytes);
    }
}
