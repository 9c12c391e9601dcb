package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.cbor.TaggedValue;
import java.util.List;

/** The DAX method that returns the number of a list of attribute names. Some clients send the list as a set. */
final class DefineAttributeListId implements MetadataMethod {
    @Override
    public String name() {
        return "DefineAttributeListId";
    }

    @Override
    public int arguments() {
        return 1;
    }

    /** Lists are kept forever and their space is limited, so only clients that write items may create them. */
    @Override
    public ItemAccessKind use() {
        return ItemAccessKind.PUT;
    }

    /** Keeps the client's order, which is also the order of the values, because languages sort differently. */
    @Override
    public void respond(List<Object> arguments, NameResolver names, CborWriter out) {
        Object list = arguments.get(0) instanceof TaggedValue set ? set.value() : arguments.get(0);
        out.number(names.lists()
                .number(Arguments.list(list).stream().map(Arguments::name).toList()));
    }
}
