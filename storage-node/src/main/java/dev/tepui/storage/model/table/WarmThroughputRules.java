package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableDefinition.Throughput;

/**
 * Checks the warm throughput that a request asks for. The methods return DynamoDB's error, or null if there is none. A
 * null index name stands for the table.
 */
public final class WarmThroughputRules {
    private WarmThroughputRules() {}

    /** Checks a new table or index, whose provisioned throughput is null if it is on-demand. */
    public static String problemOfCreation(Throughput wanted, Throughput provisionedOrNull, String indexOrNull) {
        String kind = lowerKind(wanted, provisionedOrNull == null ? TableDefinition.ON_DEMAND_WARM : provisionedOrNull);
        String minimum = provisionedOrNull == null
                ? "initial throughput for OnDemand"
                : kind + "CapacityUnits of ProvisionedThroughput";
        return problem(kind, indexOrNull, minimum);
    }

    /** Checks a table or index that has the given warm throughput. */
    public static String problemOfUpdate(Throughput wanted, Throughput present, String indexOrNull) {
        return problem(
                lowerKind(wanted, present),
                indexOrNull,
                "current WarmThroughput, decreasing WarmThroughput is not supported");
    }

    private static String lowerKind(Throughput wanted, Throughput minimum) {
        if (wanted.readUnits() != 0 && wanted.readUnits() < minimum.readUnits()) {
            return "Read";
        }
        return wanted.writeUnits() != 0 && wanted.writeUnits() < minimum.writeUnits() ? "Write" : null;
    }

    private static String problem(String kindOrNull, String indexOrNull, String minimum) {
        return kindOrNull == null
                ? null
                : TableChange.INVALID + "Requested " + kindOrNull + "UnitsPerSecond for WarmThroughput for "
                        + (indexOrNull == null ? "table" : "index " + indexOrNull) + " is lower than " + minimum;
    }
}
