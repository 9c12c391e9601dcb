package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.cbor.TaggedValue;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;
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

    /** The DAX method that returns the names in an attribute list, given its number. */
    private static final class DefineAttributeList implements MetadataMethod {
        @Override
        public String name() {
            return "DefineAttributeList";
        }

        @Override
        public int arguments() {
            return 1;
        }

        @Override
        public ItemAccessKind use() {
            return ItemAccessKind.ANY;
        }

        @Override
        public void respond(List<Object> arguments, NameResolver names, CborWriter out) {
            List<String> list = names.lists().names(Arguments.number(arguments.get(0)));
            out.beginArray(list.size());
            list.forEach(out::text);
            out.endArray();
        }
    }

    /** The DAX method that returns the number of a list of attribute names. Some clients send the list as a set. */
    private static final class DefineAttributeListId implements MetadataMethod {
        @Override
        public String name() {
            return "DefineAttributeListId";
        }

        @Override
        public int arguments() {
            return 1;
        }

        /** Lists are kept forever and their space is limited, so only clients that write items may create them. */
        @Override
        public ItemAccessKind use() {
            return ItemAccessKind.PUT;
        }

        /** Keeps the client's order, which is also the order of the values, because languages sort differently. */
        @Override
        public void respond(List<Object> arguments, NameResolver names, CborWriter out) {
            Object list = arguments.get(0) instanceof TaggedValue set ? set.value() : arguments.get(0);
            out.number(names.lists()
                    .number(Arguments.list(list).stream().map(Arguments::name).toList()));
        }
    }

    /**
     * Rejects an operation on tables, which DAX does not support either. The Java 1 client sends such requests, and
     * reuses the connection afterwards, so they must not count as protocol violations.
     */
    private record TableOperation(String name, int arguments) implements MetadataMethod {
        @Override
        public ItemAccessKind use() {
            return ItemAccessKind.ANY;
        }

        @Override
        public void respond(List<Object> values, NameResolver names, CborWriter out) {
            throw ApiError.validation(
                    name + " is not available to DAX clients. Use an AWS SDK with the DynamoDB endpoint");
        }
    }
}
