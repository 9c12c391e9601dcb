package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.table.TableDefinition;
import java.util.stream.Collectors;

/**
 * Renders a table's key schema as text. It must be identical in all regions, because items are identified by their
 * keys.
 */
final class KeySchemaFingerprint {
    private KeySchemaFingerprint() {}

    static String of(TableDefinition definition) {
        return definition.keySchema().stream()
                .map(element ->
                        element.attribute() + " " + definition.typeOf(element.attribute()) + " " + element.role())
                .collect(Collectors.joining(", "));
    }
}
