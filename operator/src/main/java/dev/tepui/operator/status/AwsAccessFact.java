package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.desired.AllowedAccess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Computes the condition that warns while users can choose what the members access with their AWS identity. */
final class AwsAccessFact {
    private static final ConditionType TYPE = ConditionType.AWS_ACCESS_RESTRICTED;

    private AwsAccessFact() {}

    /** The fact according to the members that have responded; see {@link AllMembersCondition}. */
    static Fact of(StoragePool pool, Collection<NodeStatus> members) {
        AllowedAccess allowed = AllowedAccess.of(pool);
        PoolObjectStore store = pool.getSpec().objectStore;
        boolean usesBuckets = store != null && store.volumeClaim() == null;
        List<String> open = new ArrayList<>();
        if (allowed.migrationSources().contains(AllowedAccess.EVERYTHING)) {
            open.add("spec.allowedMigrationSources");
        }
        if (usesBuckets && allowed.locations().contains(AllowedAccess.EVERYTHING)) {
            open.add("spec.objectStore.allowedLocations");
        }
        if (!open.isEmpty()) {
            return Fact.isFalse(
                    TYPE,
                    ConditionReason.UNRESTRICTED,
                    "If the members have an AWS identity, users of this pool can read what it can. Remove * from "
                            + String.join(" and ", open) + ".");
        }
        boolean isEnforced = members.stream()
                .map(NodeStatus::restrictions)
                .allMatch(reported -> reported != null
                        && reported.migrationSources().equals(allowed.migrationSources())
                        && (!usesBuckets || reported.locations().equals(asFolders(allowed.locations()))));
        return isEnforced
                ? Fact.isTrue(
                        TYPE, ConditionReason.RESTRICTED, "All members enforce the allowed sources and locations.")
                : Fact.isFalse(
                        TYPE,
                        ConditionReason.UPDATING,
                        "Some members have not been restarted with the restrictions, or run a release without them.");
    }

    private static List<String> asFolders(List<String> locations) {
        return locations.stream()
                .map(location -> location.endsWith("/") ? location : location + "/")
                .toList();
    }
}
