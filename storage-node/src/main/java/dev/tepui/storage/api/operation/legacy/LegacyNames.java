package dev.tepui.storage.api.operation.legacy;

import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeNames;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;

/** Attribute names in the legacy parameters, which name top-level attributes and never document paths. */
final class LegacyNames {
    private LegacyNames() {}

    /** Rejects a name that no attribute can have. */
    static void check(String name) {
        String problem = AttributeNames.problem(name);
        if (problem != null) {
            throw ApiError.validation(problem);
        }
    }

    /** Validates a name and returns the path of its attribute. */
    static Operand.Path path(String name) {
        check(name);
        return new Operand.Path(List.of(new Operand.Name(name)));
    }
}
