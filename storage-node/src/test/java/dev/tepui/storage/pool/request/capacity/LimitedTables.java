package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.List;

/** Builds test tables with throughput limits. */
public final class LimitedTables {
    /** The table number of every table. */
    public static final int NUMBER = 7;

    /** The name of the index, for tables that have one. */
    public static final String INDEX = "by-name";

    private LimitedTables() {}

    /** A provisioned table with equal read and write units. */
    public static Table provisioned(long units) {
        return provisioned(units, List.of());
    }

    /** A provisioned table with an index. */
    public static Table provisioned(long units, long ofIndex) {
        return provisioned(units, List.of(index(new Throughput(ofIndex, ofIndex), null)));
    }

    private static Table provisioned(long units, List<GlobalIndex> indexes) {
        return table(BillingMode.PROVISIONED, new Throughput(units, units), indexes, null);
    }

    /** An on-demand table; −1 stands for no maximum. */
    public static Table onDemand(long maximum) {
        return table(BillingMode.PAY_PER_REQUEST, null, List.of(), new Throughput(maximum, maximum));
    }

    /** An on-demand table without a maximum, with an index that has one. */
    public static Table onDemandWithIndex(long maximumOfIndex) {
        GlobalIndex index = index(null, new Throughput(maximumOfIndex, -1));
        return table(BillingMode.PAY_PER_REQUEST, null, List.of(index), null);
    }

    private static GlobalIndex index(Throughput provisioned, Throughput maximum) {
        return new GlobalIndex(
                INDEX,
                List.of(new KeyElement("name", Role.HASH)),
                new Projection(ProjectionType.ALL, List.of()),
                provisioned,
                maximum,
                null);
    }

    private static Table table(
            BillingMode mode, Throughput provisioned, List<GlobalIndex> indexes, Throughput maximum) {
        TableDefinition definition = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("id", KeyType.S), new AttributeDefinition("name", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                indexes,
                mode,
                provisioned,
                Options.NONE.withOnDemandThroughput(maximum));
        return new Table(NUMBER, "id", definition, Table.Status.ACTIVE, null, 0);
    }
}
