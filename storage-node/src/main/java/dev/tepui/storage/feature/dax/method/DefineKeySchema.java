package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import java.util.List;

/** The DAX method that returns a table's key attributes and their types, partition key first. */
final class DefineKeySchema implements MetadataMethod {
    @Override
    public String name() {
        return "DefineKeySchema";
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
    public String table(List<Object> arguments) {
        return Arguments.name(arguments.get(0));
    }

    @Override
    public void respond(List<Object> arguments, NameResolver names, CborWriter out) {
        List<AttributeDefinition> attributes = names.keysOf(table(arguments)).attributes();
        out.beginMap(attributes.size());
        attributes.forEach(
                attribute -> out.key(attribute.name()).text(attribute.type().name()));
        out.endMap();
    }
}
