package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Demand;

/**
 * What a request needs from this member, and the table that is charged for it. A request for several tables is charged
 * to the first.
 *
 * @param table the table's name
 * @param arn the table's ARN, for the throttling error
 */
public record TableDemand(Demand demand, String table, String arn) {
    /** The demand of reading items by key. */
    public static TableDemand ofGet(TableAccess table, ItemKey first, int items) {
        return of(table, Demand.ofGet(first, items), null);
    }

    /** The demand of writing items. */
    public static TableDemand ofWrite(Call call, TableAccess table, ItemKey first, int items) {
        return of(table, Demand.ofWrite(first, items, call.body().length), null);
    }

    /** The demand of reading a page from a range of a table or index. */
    public static TableDemand ofPage(IndexAccess index, KeyCodec.Range range) {
        TableAccess table = index.table();
        return of(table, Demand.ofRange(table.table().number(), range.from(), range.to()), index.capacityOf());
    }

    /** The demand of sending a cached response. {@code key} is as in {@link Demand}. */
    public static TableDemand ofHit(TableAccess table, int key, int bytes) {
        return of(table, new Demand(Demand.Kind.GET, table.table().number(), key, Costs.ofHit(bytes), 0, false), null);
    }

    /** The demand of a vector search. */
    public static TableDemand ofSearch(TableAccess table) {
        return of(table, Demand.of(Demand.Kind.SEARCH, table.table().number()), null);
    }

    private static TableDemand of(TableAccess table, Demand demand, String indexOrNull) {
        CapacityAdmission capacity = table.admission();
        boolean isProvisioned = table.definition().billingMode() == TableDefinition.BillingMode.PROVISIONED
                && capacity.hasRoom(indexOrNull, units(demand));
        return new TableDemand(
                demand.withProvisioned(isProvisioned), table.definition().name(), capacity.arn());
    }

    /** Whether the request reads or writes. */
    Units units() {
        return units(demand);
    }

    private static Units units(Demand demand) {
        return demand.kind() == Demand.Kind.WRITE ? Units.WRITE : Units.READ;
    }
}
