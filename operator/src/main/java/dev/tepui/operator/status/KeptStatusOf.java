package dev.tepui.operator.status;

import dev.tepui.admin.KeptState;
import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Tenancy;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes the lists and events of kept tables and backups. */
public final class KeptStatusOf {
    /** The newest entries that a list has, so that it fits into a ConfigMap. */
    private static final int ENTRIES_MAX = 2_000;

    private KeptStatusOf() {}

    /** @param all what all accounts of the pool keep */
    public static KeptList list(StoragePool pool, Tenancy tenancy, List<KeptState> all) {
        Map<String, String> namespaces = Tenancy.statusesOf(pool).stream()
                .filter(tenant -> tenant.accountID() != null)
                .collect(Collectors.toMap(
                        PoolTenantStatus::accountID, PoolTenantStatus::namespace, (one, other) -> one));
        Optional<String> account = tenancy.statusIn(pool).map(PoolTenantStatus::accountID);
        List<KeptList.Entry> entries = all.stream()
                .filter(kept -> !tenancy.isTenant()
                        || account.filter(own -> own.equals(kept.account())).isPresent())
                .map(kept -> new KeptList.Entry(
                        kept.kind() == KeptState.Kind.TABLE ? "Table" : "Backup",
                        kept.id(),
                        kept.name(),
                        tenancy.isTenant() || kept.account() == null
                                ? null
                                : namespaces.getOrDefault(kept.account(), kept.account()),
                        time(kept.deletedAt()),
                        time(kept.keptUntil()),
                        kept.evictedAt() == null ? null : time(kept.evictedAt())))
                .toList();
        return new KeptList(
                tenancy.poolName(), entries.subList(Math.max(0, entries.size() - ENTRIES_MAX), entries.size()));
    }

    /** The events for the evictions that the published list does not show yet. */
    public static List<Notice> evictions(Optional<KeptList> published, KeptList now) {
        Set<String> known = published.stream()
                .flatMap(list -> list.entries().stream())
                .filter(entry -> entry.evictedAt() != null)
                .map(KeptList.Entry::id)
                .collect(Collectors.toSet());
        return now.entries().stream()
                .filter(entry -> entry.evictedAt() != null && !known.contains(entry.id()))
                .map(entry -> new Notice(
                        true,
                        "Evicted",
                        "The pool deleted the kept table " + entry.name()
                                + (entry.tenant() == null ? "" : " of the namespace " + entry.tenant())
                                + " to free disk space, so its deletion can no longer be undone."))
                .toList();
    }

    /** The event for a request that the pool has accepted. */
    public static Notice kept(KeptState.Request request, Instant now) {
        return new Notice(
                false,
                "Kept",
                (request.kind() == KeptState.Kind.TABLE
                                ? "If the table has items, the pool keeps it"
                                : "The pool keeps the backup")
                        + " until " + now.plusSeconds(request.seconds()).truncatedTo(ChronoUnit.SECONDS)
                        + ". To undo the deletion, apply the manifest again.");
    }

    /** The event for a table or backup that has been brought back. */
    public static Notice undone(KeptState kept) {
        return new Notice(
                false,
                "DeletionUndone",
                "This resource brought back the " + kept.kind().name().toLowerCase(Locale.ROOT) + " " + kept.name()
                        + " that was deleted at " + time(kept.deletedAt())
                        + ". To get a new one instead, delete the resource with the annotation "
                        + Annotations.OWN_DELETION_POLICY + "=delete, and apply it again.");
    }

    private static String time(double seconds) {
        return Instant.ofEpochSecond((long) seconds).toString();
    }
}
