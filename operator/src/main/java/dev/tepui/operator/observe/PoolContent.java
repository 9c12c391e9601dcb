package dev.tepui.operator.observe;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.naming.Tenancy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the volumes of a pool hold. Pure.
 *
 * @param isExact false if the members have not confirmed it, so that the pool may hold more
 */
public record PoolContent(Content content, boolean isExact) {
    /** A pool that cannot list its tables counts as one with data. */
    public static PoolContent atLeast(Content content) {
        return new PoolContent(content.atLeast(Content.Tables), false);
    }

    /** What the resources show. A Table exists before its table, so its first item is already covered. */
    static Content ofResources(StoragePool pool, List<Table> tables) {
        Stream<Content> ofTenants = Tenancy.statusesOf(pool).stream()
                .filter(tenant -> tenant.accountID() != null)
                .map(PoolContent::ofTenant);
        return Stream.concat(tables.stream().map(PoolContent::ofResource), ofTenants)
                .reduce(Content.Empty, Content::atLeast);
    }

    static Content ofResource(Table table) {
        return Boolean.TRUE.equals(table.getSpec().deletionProtectionEnabled)
                        || !DeletionPolicy.of(table).allowsDeletion()
                ? Content.Protected
                : Content.Tables;
    }

    /** The tables that have outlived a tenant's namespace were protected or retained. */
    private static Content ofTenant(PoolTenantStatus tenant) {
        return tenant.state() == PoolTenantStatus.State.Retired && tenant.tables() != null && tenant.tables() > 0
                ? Content.Protected
                : Content.Tables;
    }

    /** What the catalogue shows of one namespace. A table that has outlived its Table was retained. */
    static Content ofCatalogue(List<TableState> listed, List<Table> resources) {
        Set<String> claimed =
                resources.stream().map(table -> table.getSpec().tableName).collect(Collectors.toSet());
        return listed.stream()
                .map(table -> table.definition()
                                        .path("DeletionProtectionEnabled")
                                        .asBoolean()
                                || table.resource() != null && !table.isDeleting() && !claimed.contains(table.name())
                        ? Content.Protected
                        : Content.Tables)
                .reduce(Content.Empty, Content::atLeast);
    }
}
