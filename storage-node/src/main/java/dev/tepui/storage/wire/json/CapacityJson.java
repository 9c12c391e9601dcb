package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;

/** Reads, validates and writes the request members that set the read and write capacity of a table or index. */
public final class CapacityJson {
    /** Source: DynamoDB rejects greater values. */
    private static final long UNITS_MAX = 1_000_000_000_000L;

    private static final int NO_MAXIMUM = -1;

    private CapacityJson() {}

    /** The member BillingMode, or null when it is not given. */
    public static BillingMode billingMode(Structure request) {
        return request.has("BillingMode") ? BillingMode.valueOf(request.string("BillingMode")) : null;
    }

    /**
     * The member ProvisionedThroughput, or null when it is not given.
     *
     * @param indexOrNull the index name for error messages, or null for the table
     */
    static Throughput provisioned(Structure request, String indexOrNull) {
        return provisionedIn(request.structure("ProvisionedThroughput"), indexOrNull);
    }

    /** Reads provisioned throughput from a structure with any member name. */
    static Throughput provisionedIn(Structure givenOrNull, String indexOrNull) {
        return givenOrNull == null
                ? null
                : new Throughput(
                        bounded(givenOrNull, "ReadCapacityUnits", indexOrNull),
                        bounded(givenOrNull, "WriteCapacityUnits", indexOrNull));
    }

    private static long bounded(Structure throughput, String member, String indexOrNull) {
        long units = throughput.number(member);
        if (units > UNITS_MAX) {
            throw ApiError.validation("Given value " + units + " for " + member + " is out of bounds"
                    + (indexOrNull == null ? "" : " for index " + indexOrNull));
        }
        return units;
    }

    /** The provisioned throughput of a new table; null for an on-demand table. */
    static Throughput provisionedOfNewTable(Structure request, BillingMode billingMode) {
        boolean given = request.has("ProvisionedThroughput");
        if (billingMode == BillingMode.PAY_PER_REQUEST && given) {
            throw ApiError.validation(TableChange.THROUGHPUT_NOT_ALLOWED);
        }
        if (billingMode == BillingMode.PROVISIONED && !given) {
            throw ApiError.invalidParameter("ReadCapacityUnits and WriteCapacityUnits must both be specified "
                    + "when BillingMode is PROVISIONED");
        }
        return provisioned(request, null);
    }

    /** The provisioned throughput of a new index; null if the table is on-demand. */
    static Throughput provisionedOfNewIndex(Structure index, BillingMode billingMode) {
        String name = index.string("IndexName");
        boolean given = index.has("ProvisionedThroughput");
        if (billingMode == BillingMode.PAY_PER_REQUEST && given) {
            throw ApiError.validation(TableChange.indexNotProvisioned(name));
        }
        if (billingMode == BillingMode.PROVISIONED && !given) {
            throw ApiError.invalidParameter("ProvisionedThroughput is not specified for index: " + name);
        }
        return provisioned(index, name);
    }

    /** The on-demand maximums of a new table; null if there are none. */
    static Throughput onDemandOfNewTable(Structure request, BillingMode billingMode) {
        Throughput given = onDemand(request, null);
        if (given != null && billingMode != BillingMode.PAY_PER_REQUEST) {
            throw ApiError.validation(TableChange.notOnDemand(given, null));
        }
        return newMaxima(given);
    }

    /** The on-demand maximums of a new index, given its table's billing mode; null if there are none. */
    static Throughput onDemandOfNewIndex(Structure index, BillingMode billingMode) {
        Throughput given = onDemand(index, index.string("IndexName"));
        if (given != null && billingMode == BillingMode.PROVISIONED) {
            throw ApiError.validation(TableChange.notOnDemand(given, index.string("IndexName")));
        }
        return newMaxima(given);
    }

    /** The maximums of a new table or index, where an omitted one means no maximum. */
    static Throughput newMaxima(Throughput given) {
        if (given == null) {
            return null;
        }
        return new Throughput(
                given.readUnits() == 0 ? NO_MAXIMUM : given.readUnits(),
                given.writeUnits() == 0 ? NO_MAXIMUM : given.writeUnits());
    }

    /**
     * The member OnDemandThroughput, with 0 for a maximum that is not given; null when none is.
     *
     * @param indexOrNull as in {@link #provisioned}
     */
    static Throughput onDemand(Structure request, String indexOrNull) {
        return onDemandIn(request.structure("OnDemandThroughput"), indexOrNull);
    }

    /** Reads on-demand maximums from a structure with any member name. */
    static Throughput onDemandIn(Structure givenOrNull, String indexOrNull) {
        return givenOrNull == null
                ? null
                : new Throughput(
                        maximum(givenOrNull, "MaxReadRequestUnits", indexOrNull),
                        maximum(givenOrNull, "MaxWriteRequestUnits", indexOrNull));
    }

    private static long maximum(Structure onDemand, String member, String indexOrNull) {
        Long units = onDemand.number(member);
        if (units == null) {
            return 0;
        }
        if (units < 1 && units != NO_MAXIMUM) {
            throw invalidMaximum(member, indexOrNull);
        }
        return units;
    }

    /**
     * Rejects the value that removes a maximum in a request that creates a table. Declarations and stored imports skip
     * this check, because they may contain that value.
     */
    public static void checkNewMaxima(Structure table) {
        checkNewMaxima(table, null);
        table.structures("GlobalSecondaryIndexes").forEach(index -> checkNewMaxima(index, index.string("IndexName")));
    }

    private static void checkNewMaxima(Structure tableOrIndex, String indexOrNull) {
        Throughput given = onDemand(tableOrIndex, indexOrNull);
        if (given != null && given.readUnits() == NO_MAXIMUM) {
            throw invalidMaximum("MaxReadRequestUnits", indexOrNull);
        }
        if (given != null && given.writeUnits() == NO_MAXIMUM) {
            throw invalidMaximum("MaxWriteRequestUnits", indexOrNull);
        }
    }

    private static ApiError invalidMaximum(String member, String indexOrNull) {
        return ApiError.invalidParameter("Requested " + member + " for OnDemandThroughput for "
                + TableChange.subject(indexOrNull) + " is outside of valid range");
    }

    /**
     * The member WarmThroughput, with 0 for units that are not given; null if it specifies no units.
     *
     * @param indexOrNull as in {@link #provisioned}
     */
    static Throughput warm(Structure request, String indexOrNull) {
        Structure given = request.structure("WarmThroughput");
        if (given == null || !given.has("ReadUnitsPerSecond") && !given.has("WriteUnitsPerSecond")) {
            return null;
        }
        return new Throughput(
                units(given, "ReadUnitsPerSecond", indexOrNull), units(given, "WriteUnitsPerSecond", indexOrNull));
    }

    private static long units(Structure warm, String member, String indexOrNull) {
        Long units = warm.number(member);
        if (units == null) {
            return 0;
        }
        if (units < 1) {
            throw ApiError.invalidParameter("Requested " + member + " for WarmThroughput for "
                    + TableChange.subject(indexOrNull) + " is outside of valid range");
        }
        return units;
    }

    /** Writes the member ProvisionedThroughput. */
    static void writeProvisioned(JsonOutput out, Throughput provisioned) {
        out.name("ProvisionedThroughput")
                .beginObject()
                .member("ReadCapacityUnits", provisioned.readUnits())
                .member("WriteCapacityUnits", provisioned.writeUnits())
                .endObject();
    }

    /** Writes the member OnDemandThroughput into a description, which lists only the maxima that are in effect. */
    public static void describeOnDemand(JsonOutput out, Throughput maximaOrNull) {
        if (maximaOrNull != null && (maximaOrNull.readUnits() > 0 || maximaOrNull.writeUnits() > 0)) {
            writeOnDemand(
                    out, new Throughput(Math.max(0, maximaOrNull.readUnits()), Math.max(0, maximaOrNull.writeUnits())));
        }
    }

    /** Writes the member OnDemandThroughput, if there is one; a maximum that is not given is left out. */
    static void writeOnDemand(JsonOutput out, Throughput onDemandOrNull) {
        writeGiven(out, "OnDemandThroughput", onDemandOrNull, "MaxReadRequestUnits", "MaxWriteRequestUnits");
    }

    /** Writes the member WarmThroughput as it was requested, if it was. */
    static void writeWarm(JsonOutput out, Throughput warmOrNull) {
        writeGiven(out, "WarmThroughput", warmOrNull, "ReadUnitsPerSecond", "WriteUnitsPerSecond");
    }

    private static void writeGiven(JsonOutput out, String name, Throughput givenOrNull, String reads, String writes) {
        if (givenOrNull == null) {
            return;
        }
        out.name(name).beginObject();
        if (givenOrNull.readUnits() != 0) {
            out.member(reads, givenOrNull.readUnits());
        }
        if (givenOrNull.writeUnits() != 0) {
            out.member(writes, givenOrNull.writeUnits());
        }
        out.endObject();
    }
}
