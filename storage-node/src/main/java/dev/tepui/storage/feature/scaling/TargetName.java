package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;

/** The identifier of a scalable target in a request: service namespace, resource ID and scalable dimension. */
record TargetName(Account account, String namespace, String resourceId, String dimension) {
    /** The only supported service namespace. */
    static final String NAMESPACE = "dynamodb";

    /** Reads the identifier from a single-target request. */
    static TargetName of(Call call) {
        Structure request = call.request();
        return new TargetName(
                call.account(),
                request.string("ServiceNamespace"),
                request.string("ResourceId"),
                request.string("ScalableDimension"));
    }

    /** The scaled dimension; null if the identifier cannot refer to a table or an index. */
    ScalableDimension scaled() {
        ScalableDimension local = NAMESPACE.equals(namespace) ? ScalableDimension.of(resourceId, dimension) : null;
        return local == null ? null : local.in(account);
    }

    /** Writes the members that identify the target of a response element. */
    static JsonOutput write(JsonOutput out, ScalableDimension of) {
        return out.member("ServiceNamespace", NAMESPACE)
                .member("ResourceId", of.resourceId())
                .member("ScalableDimension", of.dimension());
    }

    /** The error for changing a target that does not exist. */
    ApiError notRegistered() {
        return missing("registered");
    }

    /** The error for removing a target that does not exist. */
    ApiError notFound() {
        return missing("found");
    }

    private ApiError missing(String verb) {
        return ApiError.of(ApiError.Type.OBJECT_NOT_FOUND, "No scalable target " + verb + " for " + this);
    }

    /** Formatted as in AWS error messages. */
    @Override
    public String toString() {
        return "service namespace: " + namespace + ", resource ID: " + resourceId + ", scalable dimension: "
                + dimension;
    }
}
