package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.TableLineage;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Takeover.LostTable;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes {@link Takeover} and its parts, from pool version 10. See docs/formats.md. */
public final class TakeoverCodec {
    private static final int VERSION = 1;

    private TakeoverCodec() {}

    /** Appends a takeover state and returns {@code out}. */
    public static BinaryWriter put(BinaryWriter out, Takeover takeover) {
        out.putByte(VERSION)
                .putVarint(takeover.revision())
                .putBoolean(takeover.isSearched())
                .putOptionalString(takeover.problem());
        out.putStrings(takeover.predecessors());
        out.putStrings(takeover.declaredLost());
        putSuperseded(out, takeover.superseded());
        out.putVarint(takeover.tables().size());
        for (LostTable table : takeover.tables().values()) {
            put(out, table.lineage()).putOptionalString(table.peer()).putOptionalString(table.successor());
        }
        return out;
    }

    /** Appends a lineage and returns {@code out}. */
    public static BinaryWriter put(BinaryWriter out, TableLineage lineage) {
        out.putString(lineage.name()).putStrings(lineage.tableIds());
        out.putStrings(lineage.regions());
        return out;
    }

    /** Appends {@link Takeover#superseded}, sorted by pool. */
    public static void putSuperseded(BinaryWriter out, Map<String, Long> superseded) {
        out.putVarint(superseded.size());
        new TreeMap<>(superseded).forEach((pool, millis) -> out.putString(pool).putLong(millis));
    }

    /** Reads a takeover state. */
    public static Takeover get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("takeover state of unknown version " + version);
        }
        return new Takeover(
                in.getVarint(),
                in.getBoolean(),
                in.getOptionalString(),
                in.getList(BinaryReader::getString),
                in.getList(BinaryReader::getString),
                getSuperseded(in),
                getTables(in));
    }

    private static SortedMap<String, LostTable> getTables(BinaryReader in) {
        SortedMap<String, LostTable> tables = new TreeMap<>();
        in.getList(one -> new LostTable(getLineage(one), one.getOptionalString(), one.getOptionalString()))
                .forEach(table -> tables.put(table.lineage().name(), table));
        return Collections.unmodifiableSortedMap(tables);
    }

    /** Reads a lineage. */
    public static TableLineage getLineage(BinaryReader in) {
        return new TableLineage(
                in.getString(), in.getList(BinaryReader::getString), in.getList(BinaryReader::getString));
    }

    /** Reads {@link Takeover#superseded}. */
    public static Map<String, Long> getSuperseded(BinaryReader in) {
        Map<String, Long> superseded = new TreeMap<>();
        in.getList(one -> Map.entry(one.getString(), one.getLong()))
                .forEach(entry -> superseded.put(entry.getKey(), entry.getValue()));
        return Collections.unmodifiableMap(superseded);
    }
}
