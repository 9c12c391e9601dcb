package dev.tepui.operator.plan.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.operator.desired.BackupResource;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnclaimedBackupsTest {
    private static final Tenancy POOL = Tenancy.ofOwner(new PoolNames("shop", PoolNames.DEFAULT_POOL));

    private static BackupState state(String id, String type, String resource) {
        return new BackupState(
                id,
                "arn:" + id,
                "nightly",
                type,
                "AVAILABLE",
                "orders",
                "arn:orders",
                0,
                0.0,
                null,
                0,
                0,
                resource,
                null);
    }

    @Test
    void shouldFindBackupsWithoutAResource() {
        Backup declared = BackupResource.ofSchedule(POOL, "declared", "orders", "nightly");
        declared.getMetadata().setUid("declared-uid");
        Backup shown = BackupResource.ofArn(POOL, "shown", "arn:shown", "orders", "nightly");
        shown.getMetadata().setUid("shown-uid");

        List<BackupState> unclaimed = UnclaimedBackups.among(
                List.of(
                        state("declared", "USER", "declared-uid"),
                        state("shown", "USER", null),
                        state("by-an-sdk", "USER", null),
                        state("resource-gone", "USER", "lost-uid"),
                        state("of-a-deleted-table", "SYSTEM", null)),
                List.of(declared, shown));

        assertThat(unclaimed).extracting(BackupState::id).containsExactly("by-an-sdk", "resource-gone");
    }
}
