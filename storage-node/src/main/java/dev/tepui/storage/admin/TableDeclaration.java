package dev.tepui.storage.admin;

import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.json.PolicyJson;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.CompletionStage;

/** A validated body of {@code PUT /v1/tables/NAME}, for a caller in this process. Immutable. */
public final class TableDeclaration {
    private final AdminJson.PutTable body;
    private final TableDefinition definition;

    /**
     * Parses and validates a body.
     *
     * @throws IllegalArgumentException if the body or one of its policies is invalid
     * @throws dev.tepui.storage.wire.error.ApiError the error that CreateTable would return
     */
    public TableDeclaration(String json, TableDefinitionJson definitions) {
        body = AdminJson.putTable(Buffer.buffer(json));
        definition = definitions.read(body.definition());
        String problem = PolicyJson.problem(definition.options().policies(), false);
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** The name of the table. */
    public String name() {
        return definition.name();
    }

    /** Creates the table, or adopts and updates the existing one. Replies like {@link Tables#declare}. */
    public CompletionStage<Reply> applyTo(Tables tables) {
        Table present = tables.current().get(definition.name());
        Tables scaled = tables.scaledAs(body.scaling()).migratedAs(body.migration());
        return present == null
                ? scaled.declare(definition, body.sinks(), body.resource())
                : scaled.takeOver(definition, body.sinks(), body.resource(), present.id());
    }
}
