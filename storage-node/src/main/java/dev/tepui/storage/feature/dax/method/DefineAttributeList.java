package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import java.util.List;

/** The DAX method that returns the names in an attribute list, given its number. */
final class DefineAttributeList implements MetadataMethod {
    @Override
    public String name() {
        return "DefineAttributeList";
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
    public void respond(List<Object> arguments, NameResolver names, CborWriter out) {
        List<String> list = names.lists().names(Arguments.number(arguments.get(0)));
        out.beginArray(list.size());
        list.forEach(out::text);
        out.endArray();
    }
}
