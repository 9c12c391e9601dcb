package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.wire.error.ApiError;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The operations on Kinesis streaming destinations. Enabling one is rejected, so the other operations respond as
 * DynamoDB does for a table without a destination.
 */
public final class KinesisDestinations {
    /** DynamoDB uses this text for Disable and Update too. */
    private static final String INVALID_STATE =
            "Table is not in a valid state to enable Kinesis Streaming Destination: ";

    private final TableLookup tables;

    public KinesisDestinations(TableLookup tables) {
        this.tables = tables;
    }

    /** The operations by name. They are thread-safe. */
    public Map<String, Operation> operations() {
        return Map.of(
                "DescribeKinesisStreamingDestination",
                this::describe,
                "DisableKinesisStreamingDestination",
                rejecting(INVALID_STATE + "KinesisStreamingDestination must be ACTIVE to perform DISABLE operation."),
                "EnableKinesisStreamingDestination",
                rejecting("EnableKinesisStreamingDestination is not supported by this version of Tepui: to send the"
                        + " table's changes to another system, add a stream sink to spec.streamSinks of its Table"
                        + " resource, or read them from DynamoDB Streams"),
                "UpdateKinesisStreamingDestination",
                rejecting(INVALID_STATE
                        + "Kinesis streaming is not in ACTIVE state. Updates are only allowed in ACTIVE state."));
    }

    private CompletionStage<Operation.ResponseBody> describe(Call call) {
        return existingTable(call)
                .thenApply(name -> out -> out.beginObject()
                        .member("TableName", name)
                        .name("KinesisDataStreamDestinations")
                        .beginArray()
                        .endArray()
                        .endObject());
    }

    private Operation rejecting(String message) {
        return call -> existingTable(call).thenApply(name -> {
            throw ApiError.validation(message);
        });
    }

    private CompletionStage<String> existingTable(Call call) {
        String name = call.tableName();
        return tables.findLatest(call, name).thenApply(table -> {
            if (table == null) {
                throw ApiError.tableNotFound(name);
            }
            return table.localName();
        });
    }
}
