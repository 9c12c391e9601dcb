package dev.tepui.storage.api.operation.table;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.WarmThroughputRules;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.CapacityJson;
import dev.tepui.storage.wire.json.PolicyJson;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionStage;

/** CreateTable: declares a table, through the operator where there is one. */
public final class CreateTable implements Operation {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Provisioning provisioning;
    private final TableDescription description;

    public CreateTable(Provisioning provisioning, TableDescription description) {
        this.provisioning = provisioning;
        this.description = description;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        TableDefinition definition = TableDefinitionJson.definition(call.request());
        CapacityJson.checkNewMaxima(call.request());
        description.encryption().check(call.request(), "SSESpecification");
        checkWarmThroughput(definition);
        String problem = PolicyJson.problem(definition.options().policies(), provisioning.enforcesPolicies());
        if (problem != null) {
            throw ApiError.validation(problem);
        }
        return provisioning
                .create(
                        definition.withName(call.account().qualify(definition.name())),
                        withName(call, definition.name()),
                        call.attempt("create"))
                .thenApply(table -> {
                    call.table(table.name());
                    description.encryption().record(table, call.request(), "SSESpecification");
                    return out -> {
                        out.beginObject().name("TableDescription");
                        // DynamoDB reports CREATING here even if the table is ready, and clients poll DescribeTable.
                        description.write(out, table, "CREATING", TableDescription.Statistics.NONE);
                        out.endObject();
                    };
                });
    }

    /** The request with the table's name instead of its ARN. */
    private static byte[] withName(Call call, String name) {
        if (name.equals(call.request().string("TableName"))) {
            return call.body();
        }
        try {
            return JSON.writeValueAsBytes(
                    JSON.readValue(call.body(), ObjectNode.class).put("TableName", name));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot parse a validated request", e);
        }
    }

    private static void checkWarmThroughput(TableDefinition definition) {
        check(definition.options().warmThroughput(), definition.provisionedThroughput(), null);
        if (definition.globalIndexes() != null) {
            for (GlobalIndex index : definition.globalIndexes()) {
                check(index.warmThroughput(), index.provisionedThroughput(), index.name());
            }
        }
    }

    private static void check(Throughput wanted, Throughput provisionedOrNull, String indexOrNull) {
        String problem =
                wanted == null ? null : WarmThroughputRules.problemOfCreation(wanted, provisionedOrNull, indexOrNull);
        if (problem != null) {
            throw ApiError.validation(problem);
        }
    }
}
