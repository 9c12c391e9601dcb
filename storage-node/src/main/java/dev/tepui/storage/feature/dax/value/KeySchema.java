package dev.tepui.storage.feature.dax.value;

import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Role;
import java.util.List;
import java.util.stream.Stream;

/** The keys of a table and of its local indexes; {@code sort} is null when it has only a partition key. */
public record KeySchema(AttributeDefinition partition, AttributeDefinition sort, List<LocalIndex> localIndexes) {

    /** The key schema of a table. */
    public static KeySchema of(TableDefinition table) {
        return new KeySchema(attribute(table, Role.HASH), attribute(table, Role.RANGE), table.localIndexes());
    }

    private static AttributeDefinition attribute(TableDefinition table, Role role) {
        // Plain loops, because this runs for every request.
        for (KeyElement element : table.keySchema()) {
            for (AttributeDefinition attribute : table.attributes()) {
                if (element.role() == role && attribute.name().equals(element.attribute())) {
                    return attribute;
                }
            }
        }
        return null;
    }

    /** The partition key, and the sort key if there is one. */
    public List<AttributeDefinition> attributes() {
        return Stream.of(partition, sort).filter(attribute -> attribute != null).toList();
    }

    public boolean hasLocalIndex(String name) {
        return localIndexes.stream().anyMatch(index -> index.name().equals(name));
    }

    /** Whether an attribute is part of the key. */
    public boolean has(String attribute) {
        return partition.name().equals(attribute) || sort != null && sort.name().equals(attribute);
    }
}
