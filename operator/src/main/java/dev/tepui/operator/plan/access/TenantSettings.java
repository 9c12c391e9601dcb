package dev.tepui.operator.plan.access;

import dev.tepui.admin.TenantEntry;
import dev.tepui.crd.v1alpha1.PoolSharing;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What {@code spec.sharing} specifies for one namespace. */
public record TenantSettings(PoolSharing sharing, String namespace) {
    Optional<String> account() {
        return own().map(PoolSharing.Tenant::accountID);
    }

    public TenantEntry.Limits limits() {
        return new TenantEntry.Limits(
                quota(PoolSharing.Quota::tables).orElse(0L),
                quota(PoolSharing.Quota::storage)
                        .map(size ->
                                Math.max(1, (long) size.getNumericalAmount().doubleValue()))
                        .orElse(0L),
                quota(PoolSharing.Quota::readCapacityUnits).orElse(0L),
                quota(PoolSharing.Quota::writeCapacityUnits).orElse(0L));
    }

    List<String> destinations() {
        return Stream.concat(
                        Stream.ofNullable(sharing.allowedDestinations()),
                        own().map(PoolSharing.Tenant::allowedDestinations).stream())
                .flatMap(List::stream)
                .map(pattern -> pattern.replace("{namespace}", namespace))
                .toList();
    }

    private <T> Optional<T> quota(Function<PoolSharing.Quota, T> field) {
        return own().map(PoolSharing.Tenant::quota)
                .map(field)
                .or(() -> Optional.ofNullable(sharing.quota()).map(field));
    }

    private Optional<PoolSharing.Tenant> own() {
        return Stream.ofNullable(sharing.tenants())
                .flatMap(List::stream)
                .filter(tenant -> tenant.namespace().equals(namespace))
                .findFirst();
    }
}
