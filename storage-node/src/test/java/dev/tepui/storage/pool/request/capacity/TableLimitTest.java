package dev.tepui.storage.pool.request.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.BudgetId.Kind;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Limit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which limits apply to a table. */
class TableLimitTest {
    private static List<String> limits(Table table, Quotas quotas) {
        return TableLimit.of(table, quotas, Tenant.Limits.NONE).stream()
                .map(limit -> (limit.index() == null ? "table" : "index") + " " + limit.limit() + " "
                        + limit.budget().units() + " " + limit.perSecond())
                .toList();
    }

    @Test
    void shouldLimitProvisionedTablesAndTheirIndexes() {
        assertThat(limits(LimitedTables.provisioned(5, 2), Quotas.UNLIMITED))
                .containsExactly(
                        "table PROVISIONED READ 5",
                        "table PROVISIONED WRITE 5",
                        "index PROVISIONED READ 2",
                        "index PROVISIONED WRITE 2");
    }

    @Test
    void shouldLimitOnDemandTablesAndIndexesOnlyWithAMaximum() {
        assertThat(limits(LimitedTables.onDemand(50), Quotas.UNLIMITED))
                .containsExactly("table ON_DEMAND_MAXIMUM READ 50", "table ON_DEMAND_MAXIMUM WRITE 50");
        assertThat(limits(LimitedTables.onDemandWithIndex(50), Quotas.UNLIMITED))
                .containsExactly("index ON_DEMAND_MAXIMUM READ 50");
        assertThat(limits(LimitedTables.onDemand(-1), Quotas.UNLIMITED)).isEmpty();
    }

    @Test
    void shouldApplyQuotasInAdditionToTheTablesOwnLimits() {
        assertThat(limits(LimitedTables.provisioned(5), new Quotas(0, 100, 0, 1_000)))
                .containsExactly(
                        "table PROVISIONED READ 5",
                        "table PROVISIONED WRITE 5",
                        "table TABLE_QUOTA WRITE 100",
                        "table POOL_QUOTA WRITE 1000");
    }

    @Test
    void shouldShareOnlyTheQuotaOfThePool() {
        List<TableLimit> limits =
                TableLimit.of(LimitedTables.provisioned(5, 5), new Quotas(10, 0, 20, 0), Tenant.Limits.NONE);
        assertThat(limits.stream().map(TableLimit::budget).filter(budget -> budget.units() == Units.READ))
                .containsExactly(
                        new BudgetId(LimitedTables.NUMBER, Kind.OWN, Units.READ),
                        new BudgetId(LimitedTables.NUMBER, Kind.TABLE_QUOTA, Units.READ),
                        new BudgetId(0, Kind.POOL_QUOTA, Units.READ),
                        new BudgetId(LimitedTables.NUMBER + 1, Kind.OWN, Units.READ),
                        new BudgetId(LimitedTables.NUMBER + 1, Kind.TABLE_QUOTA, Units.READ),
                        new BudgetId(0, Kind.POOL_QUOTA, Units.READ));
        assertThat(limits).extracting(TableLimit::limit).contains(Limit.TABLE_QUOTA, Limit.POOL_QUOTA);
    }
}
