package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.region.SettingVersions;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.SharedSettings;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.model.table.TableReplicas.Settings;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The binary format of a global table's replica state in the catalogue and the log.
 *
 * <pre>
 * replicas  versioning 0, or 1 · number 4 · region
 *           · timestamps are about to go 1 · had first items 0 unknown, 1 no, 2 yes · is protected 1
 *           · is filled 1 · is settled 1
 *           · settings 0, or 1 · timestamp · definition,
 *             or 2 · timestamp · definition · base timestamp · count varint · (key · timestamp) … · rejection, optional
 *           · count varint · (region · table there, optional · is copied 1 · status 1 · reason, optional) …
 *           · anti-entropy: count varint · (table there · time varint) … · time varint · time varint
 *             · count varint · table that was joined …
 * </pre>
 *
 * Version timestamps and versioning settings are encoded as in {@link VersionTimestampCodec}. On disk and in the log:
 * never change.
 */
public final class ReplicasCodec {
    private static final int NO_SETTINGS = 0;
    private static final int SETTINGS = 1;

    /** Written from pool version 10 on. */
    private static final int VERSIONED_SETTINGS = 2;

    private ReplicasCodec() {}

    /** Appends the replica state. */
    public static void put(BinaryWriter out, TableReplicas replicas) {
        VersioningSettings stamping = replicas.versioning();
        out.putBoolean(stamping != null);
        if (stamping != null) {
            VersionTimestampCodec.put(out, stamping);
        }
        out.putBoolean(replicas.isEnding())
                .putByte(replicas.hasFirstItems() == null ? 0 : replicas.hasFirstItems() ? 2 : 1)
                .putBoolean(replicas.isProtected())
                .putBoolean(replicas.isFilled())
                .putBoolean(replicas.isSettled());
        putSettings(out, replicas.settings());
        out.putVarint(replicas.all().size());
        for (TableReplica replica : replicas.all()) {
            out.putString(replica.region())
                    .putOptionalString(replica.tableId())
                    .putBoolean(replica.isCopied())
                    .putCode(EnumCodes.REPLICA_STATUS, replica.status())
                    .putOptionalString(replica.reason());
        }
        TombstoneWatermark proof = replicas.watermark();
        out.putVarint(proof.equalMillis().size());
        proof.equalMillis().forEach((table, millis) -> out.putString(table).putVarint(millis));
        out.putVarint(proof.verifiedMillis()).putVarint(proof.purgeBeforeMillis());
        out.putStrings(proof.parted());
    }

    /** Reads what {@link #put} wrote. */
    public static TableReplicas get(BinaryReader in) {
        return new TableReplicas(
                in.getBoolean() ? VersionTimestampCodec.getVersioning(in) : null,
                in.getBoolean(),
                getOptionalBoolean(in),
                in.getBoolean(),
                in.getBoolean(),
                in.getBoolean(),
                getSettings(in),
                in.getList(ReplicasCodec::getReplica),
                getWatermark(in));
    }

    private static void putSettings(BinaryWriter out, Settings settingsOrNull) {
        if (settingsOrNull == null) {
            out.putByte(NO_SETTINGS);
            return;
        }
        SettingVersions versions = settingsOrNull.versions();
        VersionTimestampCodec.put(
                out.putByte(versions == null ? SETTINGS : VERSIONED_SETTINGS), settingsOrNull.stamp());
        TableCodec.putDefinition(out, settingsOrNull.wanted().definition());
        if (versions != null) {
            VersionTimestampCodec.put(out, versions.base())
                    .putVarint(versions.entries().size());
            versions.entries().forEach((key, stamp) -> VersionTimestampCodec.put(out.putString(key), stamp));
            out.putOptionalString(settingsOrNull.rejection());
        }
    }

    private static Settings getSettings(BinaryReader in) {
        int layout = in.getByte();
        return switch (layout) {
            case NO_SETTINGS -> null;
            case SETTINGS ->
                new Settings(VersionTimestampCodec.getTimestamp(in), new SharedSettings(TableCodec.getDefinition(in)));
            case VERSIONED_SETTINGS ->
                new Settings(
                        VersionTimestampCodec.getTimestamp(in),
                        new SharedSettings(TableCodec.getDefinition(in)),
                        getVersions(in),
                        in.getOptionalString());
            default -> throw new EncodingException("shared settings of unknown version " + layout);
        };
    }

    private static SettingVersions getVersions(BinaryReader in) {
        VersionTimestamp base = VersionTimestampCodec.getTimestamp(in);
        SortedMap<String, VersionTimestamp> entries = new TreeMap<>();
        for (int left = in.getLength(); left > 0; left--) {
            entries.put(in.getString(), VersionTimestampCodec.getTimestamp(in));
        }
        return new SettingVersions(base, entries);
    }

    private static Boolean getOptionalBoolean(BinaryReader in) {
        int response = in.getByte();
        return switch (response) {
            case 0 -> null;
            case 1 -> false;
            case 2 -> true;
            default -> throw new EncodingException("invalid optional boolean: " + response);
        };
    }

    private static TombstoneWatermark getWatermark(BinaryReader in) {
        SortedMap<String, Long> equalMillis = new TreeMap<>();
        for (int left = in.getLength(); left > 0; left--) {
            equalMillis.put(in.getString(), in.getVarint());
        }
        return new TombstoneWatermark(
                equalMillis, in.getVarint(), in.getVarint(), new TreeSet<>(in.getList(BinaryReader::getString)));
    }

    private static TableReplica getReplica(BinaryReader in) {
        return new TableReplica(
                in.getString(),
                in.getOptionalString(),
                in.getBoolean(),
                in.getCode(EnumCodes.REPLICA_STATUS),
                in.getOptionalString());
    }
}
