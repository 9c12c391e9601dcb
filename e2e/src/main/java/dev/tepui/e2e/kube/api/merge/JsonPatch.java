package dev.tepui.e2e.kube.api.merge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.e2e.kube.api.error.ApiError;
import dev.tepui.e2e.kube.api.error.Cause;
import io.fabric8.zjsonpatch.JsonPatchException;
import java.util.List;

/** JSON patch (RFC 6902): a list of add, remove, replace, move, copy and test. */
public final class JsonPatch {
    private JsonPatch() {}

    /**
     * Runs all operations on a copy.
     *
     * @throws ApiError 422 when one of them is invalid or cannot be done, 400 when the patch is not a list
     */
    public static ObjectNode apply(ObjectNode target, JsonNode operations) {
        if (!operations.isArray()) {
            throw ApiError.badRequest("a JSON patch must be a list of operations");
        }
        try {
            return (ObjectNode) io.fabric8.zjsonpatch.JsonPatch.apply(operations, target);
        } catch (JsonPatchException | IllegalArgumentException failure) {
            throw ApiError.invalid("", "", "", List.of(Cause.invalid("patch", "\"\"", failure.getMessage())));
        }
    }
}
