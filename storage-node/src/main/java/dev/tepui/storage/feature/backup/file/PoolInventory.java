package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.TableLineage;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.TakeoverCodec;
import dev.tepui.storage.model.encoding.TenantCodec;
import java.util.List;
import java.util.Map;

/**
 * The tables that a successor of a pool has to hold back, with or without backups. A deleted table is not among them.
 * Layout: {@code 01 · heartbeat varint · lineages · superseded pools}. From pool version 10. That of a pool with
 * tenants begins with 02 and ends with them.
 *
 * @param heartbeatMillis how often the pool writes its {@link PoolState}
 * @param superseded see {@link Takeover#superseded}; their tables are in {@code tables} unless deleted since
 */
public record PoolInventory(
        long heartbeatMillis, List<TableLineage> tables, Map<String, Long> superseded, List<Tenant> tenants) {
    private static final int VERSION = 1;
    private static final int WITH_TENANTS = 2;

    /** The inventory of the pool with that catalogue. */
    public static PoolInventory of(Catalogue catalogue, long heartbeatMillis) {
        Takeover takeover = Takeover.of(catalogue);
        return new PoolInventory(
                heartbeatMillis,
                takeover.lineages(catalogue),
                takeover.isTakenOver() ? takeover.superseded() : Map.of(),
                List.copyOf(catalogue.tenants().all()));
    }

    BinaryWriter encode() {
        BinaryWriter out = new BinaryWriter(1_024)
                .putByte(tenants.isEmpty() ? VERSION : WITH_TENANTS)
                .putVarint(heartbeatMillis);
        out.putList(tables, table -> TakeoverCodec.put(out, table));
        TakeoverCodec.putSuperseded(out, superseded);
        if (!tenants.isEmpty()) {
            out.putList(tenants, tenant -> TenantCodec.put(out, tenant));
        }
        return out;
    }

    static PoolInventory get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION && version != WITH_TENANTS) {
            throw new EncodingException("unsupported pool inventory version " + version);
        }
        return new PoolInventory(
                in.getVarint(),
                in.getList(TakeoverCodec::getLineage),
                TakeoverCodec.getSuperseded(in),
                version == VERSION ? List.of() : in.getList(TenantCodec::get));
    }
}
