package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RequestStatement;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.item.ItemWriter;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** ExecuteStatement: executes a PartiQL statement as the equivalent native read or write. */
public final class ExecuteStatement implements Operation {
    private final SelectReader reader;
    private final StatementWriter writer;

    public ExecuteStatement(TableLookup tables, Groups groups, ItemWriter writer) {
        this.reader = new SelectReader(tables, groups);
        this.writer = new StatementWriter(tables, writer);
    }

    @Override
    public List<RequestStatement> compile(Structure request) {
        return CompiledStatement.allOf(List.of(request));
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        CompiledStatement compiled = CompiledStatement.of(call).getFirst();
        return MultiAttributeKeys.check(call, reader.tables(), compiled)
                .thenCompose(checked -> execute(call, compiled));
    }

    private CompletionStage<ResponseBody> execute(Call call, CompiledStatement compiled) {
        Structure request = call.request();
        StatementText text = compiled.text();
        Capacity capacity = Capacity.of(request);
        Statement statement = compiled.statement();
        if (statement instanceof Statement.Select select) {
            String token = request.string("NextToken");
            SelectReader.ParsedSelect asked = new SelectReader.ParsedSelect(
                    request.number("Limit"),
                    request.isTrue("ConsistentRead"),
                    capacity,
                    token == null ? null : StatementToken.of(token, text));
            return reader.read(call, select, asked).thenApply(page -> out -> page.write(out, text));
        }
        StatementWriter.ParsedStatementWrite asked =
                new StatementWriter.ParsedStatementWrite(StatementText.wantsItemOnFailure(request), capacity);
        return writer.write(call, statement, asked).thenApply(outcome -> out -> write(out, outcome, capacity));
    }

    private static void write(JsonOutput out, StatementWriter.Outcome outcome, Capacity capacity) {
        out.beginObject().name("Items").beginArray();
        Consumer<JsonOutput> item = outcome.returnValues().attributes(outcome.written());
        if (item != null) {
            item.accept(out);
        }
        out.endArray();
        if (capacity != Capacity.NONE) {
            capacity.write(out, outcome.table().localName(), outcome.units());
        }
        out.endObject();
    }
}
