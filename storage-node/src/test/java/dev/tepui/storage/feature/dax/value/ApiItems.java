package dev.tepui.storage.feature.dax.value;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/** Parses attributes that were decoded from the DAX protocol as the API does. */
final class ApiItems {
    private static final Shape REQUEST = ApiModel.load(Set.of("PutItem")).input("PutItem");

    private ApiItems() {}

    /** The item of a PutItem request. {@code attributes} are as decoded by the protocol's reader. */
    static Map<String, AttributeValue> read(Map<String, Object> attributes) {
        JsonText body = new JsonText().beginObject().member("TableName", "orders");
        Values.toJson(attributes, body.name("Item"));
        Structure request = RequestReader.read(REQUEST, body.endObject().toBytes());
        return RequestReader.uncheckedAttributes(request, REQUEST.require("Item"));
    }

    /** Prints an item as the API does, so that sets are sorted. */
    static String print(Map<String, AttributeValue> item) {
        return new String(new JsonText().item(item).toBytes(), StandardCharsets.UTF_8);
    }
}
