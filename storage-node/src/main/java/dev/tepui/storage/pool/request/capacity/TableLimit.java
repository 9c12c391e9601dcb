package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableIndex;
import java.util.ArrayList;
import java.util.List;

/**
 * One throughput limit that applies to a table or to one of its indexes.
 *
 * @param index the global secondary index, or null for the table and its local secondary indexes
 * @param perSecond the units per second, at least 1
 */
record TableLimit(String index, TableCapacity.Limit limit, BudgetId budget, long perSecond) {
    /** Returns all limits of a table, the most specific first; empty if it is unlimited. */
    static List<TableLimit> of(Table table, Quotas quotas, Tenant.Limits tenant) {
        TableDefinition definition = table.definition();
        boolean provisioned = definition.billingMode() == BillingMode.PROVISIONED;
        TableCapacity.Limit own = provisioned ? TableCapacity.Limit.PROVISIONED : TableCapacity.Limit.ON_DEMAND_MAXIMUM;
        List<TableLimit> limits = new ArrayList<>();
        Throughput ofTable = provisioned
                ? definition.provisionedThroughput()
                : definition.options().onDemandThroughput();
        add(limits, new Limited(null, table.number(), own, ofTable), quotas, table.account(), tenant);
        for (TableIndex index : table.consumers().indexes().all()) {
            if (index.isWanted() && index.definition() instanceof GlobalIndex wanted) {
                Throughput ofIndex = provisioned ? wanted.provisionedThroughput() : wanted.onDemandThroughput();
                add(limits, new Limited(index.name(), index.number(), own, ofIndex), quotas, table.account(), tenant);
            }
        }
        return limits;
    }

    /** A table or an index with its own limits, if it has any. */
    private record Limited(String index, int number, TableCapacity.Limit own, Throughput throughput) {
        long perSecond(Units units) {
            if (throughput == null) {
                return 0;
            }
            return units == Units.READ ? throughput.readUnits() : throughput.writeUnits();
        }
    }

    private static void add(List<TableLimit> limits, Limited of, Quotas quotas, Account account, Tenant.Limits tenant) {
        for (Units units : Units.values()) {
            BudgetId own = new BudgetId(of.number(), BudgetId.Kind.OWN, units);
            BudgetId quota = new BudgetId(of.number(), BudgetId.Kind.TABLE_QUOTA, units);
            BudgetId ofTenant = new BudgetId(Long.parseLong(account.id()), BudgetId.Kind.TENANT_QUOTA, units);
            BudgetId pool = new BudgetId(0, BudgetId.Kind.POOL_QUOTA, units);
            add(limits, new TableLimit(of.index(), of.own(), own, of.perSecond(units)));
            add(limits, new TableLimit(of.index(), TableCapacity.Limit.TABLE_QUOTA, quota, quotas.ofTable(units)));
            add(
                    limits,
                    new TableLimit(of.index(), TableCapacity.Limit.TENANT_QUOTA, ofTenant, tenant.perSecond(units)));
            add(limits, new TableLimit(of.index(), TableCapacity.Limit.POOL_QUOTA, pool, quotas.ofPool(units)));
        }
    }

    /** 0 and −1 stand for no limit. */
    private static void add(List<TableLimit> limits, TableLimit limit) {
        if (limit.perSecond() > 0) {
            limits.add(limit);
        }
    }
}
