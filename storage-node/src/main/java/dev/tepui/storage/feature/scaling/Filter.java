package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the scalable targets that a Describe request asks about.
 *
 * @param resourceIds empty to match all
 * @param dimension null to match all
 */
record Filter(Account account, String namespace, List<String> resourceIds, String dimension) {
    /** The filter of a request that may name one resource. */
    static Filter ofResource(Call call) {
        String resource = call.request().string("ResourceId");
        return of(call, resource == null ? List.of() : List.of(resource));
    }

    /** The filter of a request that may name several resources. */
    static Filter ofResources(Call call) {
        return of(call, call.request().stringList("ResourceIds"));
    }

    private static Filter of(Call call, List<String> resourceIds) {
        String dimension = call.request().string("ScalableDimension");
        if (dimension != null && resourceIds.isEmpty()) {
            throw ApiError.validation("Scalable dimension cannot be provided without a resource ID.");
        }
        return new Filter(call.account(), call.request().string("ServiceNamespace"), resourceIds, dimension);
    }

    /** The matching targets, ordered by name. */
    Stream<ScalableTarget> in(Catalogue catalogue) {
        return catalogue.scaling().values().stream()
                .filter(target -> account.owns(target.of().table()))
                .filter(target -> TargetName.NAMESPACE.equals(namespace))
                .filter(target -> resourceIds.isEmpty()
                        || resourceIds.contains(target.of().resourceId()))
                .filter(target ->
                        dimension == null || dimension.equals(target.of().dimension()));
    }
}
