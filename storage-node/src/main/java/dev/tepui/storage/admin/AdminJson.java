package dev.tepui.storage.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.AdminCodec;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget.Declared;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Converts the parts of the admin API that mirror a Table's spec, and have no record in {@code dev.tepui.admin}. They
 * are read field by field, because the errors are shown to the author of the Table.
 */
public final class AdminJson {
    /**
     * A body of {@code PUT /v1/tables/{name}}: the owner and a CreateTable request.
     *
     * @param takes the ID of the existing table that the resource takes over; null if none
     * @param sinks the desired stream sinks; null if unspecified
     * @param source the source of a new table's items; null if it starts empty
     * @param scaling all auto scaling ranges of the table; null if unspecified
     * @param migration the desired live migration; null if unspecified
     */
    record PutTable(
            String resource,
            String takes,
            byte[] definition,
            List<StreamSink> sinks,
            RestoreSource source,
            SortedMap<ScalableDimension, Declared> scaling,
            MigrationChange migration) {}

    private AdminJson() {}

    /** Collects the object that {@code writer} writes. */
    public static ObjectNode tree(Consumer<JsonOutput> writer) {
        JsonText out = new JsonText();
        writer.accept(out);
        return AdminCodec.readResponse(out.toBytes(), ObjectNode.class);
    }

    /** The CreateTable request for a table. */
    public static ObjectNode definition(Table table) {
        return tree(out -> TableDefinitionJson.write(out, table.definition()));
    }

    /** Converts epoch milliseconds to fractional seconds; null for 0, which stands for an unknown time. */
    public static Double seconds(long millis) {
        return millis > 0 ? millis / 1e3 : null;
    }

    /** The body of {@code PUT /v1/tables/{name}}; throws IllegalArgumentException with the reason. */
    public static PutTable putTable(Buffer body) {
        JsonObject object = object(body);
        String resource = string(object, "resource");
        if (!(object.getValue("definition") instanceof JsonObject definition)) {
            throw new IllegalArgumentException("definition must be an object");
        }
        String takes = object.containsKey("takes") ? string(object, "takes") : null;
        return new PutTable(
                resource,
                takes,
                definition.toBuffer().getBytes(),
                SinksJson.read(object.getValue("streamSinks")),
                RestoreSourceJson.read(object.getValue("restoreFrom")),
                ScalingJson.read(String.valueOf(definition.getValue("TableName")), object.getValue("autoscaling")),
                MigrationJson.read(object));
    }

    /** Parses a body as a JSON object; throws IllegalArgumentException if it is not one. */
    static JsonObject object(Buffer body) {
        try {
            return body.toJsonObject();
        } catch (DecodeException | ClassCastException garbage) {
            throw new IllegalArgumentException("the request body is not a JSON object", garbage);
        }
    }

    /** Returns a required string member; throws IllegalArgumentException with the reason. */
    static String string(JsonObject object, String name) {
        return required(name, object.getValue(name) instanceof String text ? text : null);
    }

    /** Returns the value of a required string member; throws IllegalArgumentException with the reason. */
    public static String required(String name, String value) {
        if (value == null || value.isEmpty()) {
            throw new IllegalArgumentException(name + " must be a non-empty string");
        }
        return value;
    }
}
