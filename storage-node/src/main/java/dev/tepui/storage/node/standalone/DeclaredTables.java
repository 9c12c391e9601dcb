package dev.tepui.storage.node.standalone;

import dev.tepui.storage.admin.TableDeclaration;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.node.NodeExtension;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Creates or updates the {@link DeclaredTable}s. */
final class DeclaredTables {
    /** Allows for the backfill of a new index on existing data. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final String ADVICE = ". The table exists in the data directory. To recreate it, start the server"
            + " without --apply and delete the table, or delete that directory";

    private final Tables tables;
    private final TableSettler settler;
    private final SimulatedKeys keys;
    private final Dispatcher api;
    private final Map<DeclaredTable, TableDeclaration> declarations = new LinkedHashMap<>();

    /** Validates all tables; throws {@link DeclaredTable.RejectedException} for the first invalid one. */
    DeclaredTables(
            List<DeclaredTable> declared,
            NodeExtension.Host host,
            TableSettler settler,
            SimulatedKeys keys,
            Dispatcher api) {
        this.api = api;
        this.keys = keys;
        this.tables = host.pool().tables();
        this.settler = settler;
        for (DeclaredTable table : declared) {
            try {
                declarations.put(table, new TableDeclaration(table.json(), host.definitions()));
            } catch (ApiError | IllegalArgumentException invalid) {
                throw new DeclaredTable.RejectedException(table.source(), invalid.getMessage());
            }
        }
    }

    /** Blocks until every table is as declared and has no change in progress. */
    void apply() {
        List<DeclaredTable> absent = declarations.keySet().stream()
                .filter(table -> tables.current().get(declarations.get(table).name()) == null)
                .toList();
        Stages.all(declarations.keySet().stream().map(table -> apply(table))).join();
        absent.forEach(this::putItems);
    }

    private void putItems(DeclaredTable table) {
        Operations.Entry put = api.named("PutItem");

        for (int i = 0; i < table.items().size(); i++) {
            byte[] body = "{\"TableName\":\"%s\",\"Item\":%s}"
                    .formatted(declarations.get(table).name(), table.items().get(i))
                    .getBytes(StandardCharsets.UTF_8);
            try {
                Call call = api.read(Caller.ITSELF, put, body, new RequestMemory(new RequestBudget(Integer.MAX_VALUE)));
                put.operation().handle(call).toCompletableFuture().join();
            } catch (RuntimeException e) {
                ApiError error = Dispatcher.toError(e, put.name(), "none");
                throw new DeclaredTable.RejectedException(
                        table.source(), "item " + (i + 1) + ": " + error.getMessage());
            }
        }
    }

    private CompletionStage<Void> apply(DeclaredTable declared) {
        TableDeclaration declaration = declarations.get(declared);
        // The previous process may have stopped during a change, which would block the next one.
        Table present = tables.current().get(declaration.name());
        return (present == null ? CompletableFuture.<Void>completedFuture(null) : settle(declared, present))
                .thenCompose(settled -> declaration.applyTo(tables))
                .thenCompose(reply -> switch (reply) {
                    case Reply.TableIs(Table table) -> {
                        keys.set(table, declared.kmsKey());
                        yield settle(declared, table);
                    }
                    case Reply.Rejected rejected ->
                        throw new DeclaredTable.RejectedException(
                                declared.source(), rejected.message() + (present == null ? "" : ADVICE));
                    default -> throw new IllegalStateException("unexpected reply from the catalogue: " + reply);
                });
    }

    private CompletionStage<Void> settle(DeclaredTable declared, Table table) {
        return settler.settle(table, LIMIT).thenAccept(settled -> {
            if (!settled) {
                throw new DeclaredTable.RejectedException(
                        declared.source(),
                        "a change of the table is still in progress after " + LIMIT.toMinutes() + " minutes");
            }
        });
    }
}
