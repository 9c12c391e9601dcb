package dev.tepui.storage.feature.dax.method;

import java.util.Map;

/** The registry of DAX methods by their protocol numbers. */
public final class Methods {
    private static final Map<Long, Method> OPERATIONS = Map.of(
            263244906L, new GetItem(),
            -2106490455L, new PutItem(),
            1013539361L, new DeleteItem(),
            1425579023L, new UpdateItem(),
            -931250863L, new Query(),
            -1875390620L, new Scan(),
            -697851100L, new BatchGetItem(),
            116217951L, new BatchWriteItem(),
            1866287579L, new TransactGetItems(),
            -1160037738L, new TransactWriteItems());

    private static final Map<Long, MetadataMethod> LOOKUPS = Map.of(
            -742646399L, new DefineKeySchema(),
            -1230579644L, new DefineAttributeListId(),
            670678385L, new DefineAttributeList(),
            -313431286L, new TableOperation("CreateTable", 1),
            383747477L, new TableOperation("UpdateTable", 1),
            2120496185L, new TableOperation("DeleteTable", 1),
            -819330193L, new TableOperation("DescribeTable", 1),
            1874119219L, new TableOperation("ListTables", 2),
            -475661135L, new TableOperation("DescribeLimits", 0));

    private Methods() {}

    /** The operation method with this number; null if there is none. */
    public static Method operation(long number) {
        return OPERATIONS.get(number);
    }

    /** The metadata method with this number; null if there is none. */
    public static MetadataMethod lookup(long number) {
        return LOOKUPS.get(number);
    }
}
