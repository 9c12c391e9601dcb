package dev.tepui.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.cli.Golden;
import dev.tepui.cli.manifest.Manifests;
import dev.tepui.cli.view.Progress.State;
import dev.tepui.crd.v1alpha1.PoolQuorumLoss;
import dev.tepui.crd.v1alpha1.RestoreInPlace;
import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final RestoreInPlace REQUEST = new RestoreInPlace(Manifests.backupSource("weekly"), "current-id");

    private final Table table = Golden.read("in-table.yaml", Table.class);
    private final StoragePool lost = Golden.read("in-pool-without-quorum.yaml", StoragePool.class);
    private final StoragePool serving = Golden.read("in-pool.yaml", StoragePool.class);

    @Test
    void shouldNotTakeAnEarlierRestoreInPlaceForTheRequestedOne() {
        table.getSpec().restoreInPlace = REQUEST;

        assertThat(Progress.ofRestoreInPlace(table, REQUEST, 4).state()).isEqualTo(State.RUNNING);
    }

    @Test
    void shouldShowTheProgressOfARestoreInPlace() {
        table.getSpec().restoreInPlace = REQUEST;
        table.getStatus().restoreInPlace = new RestoreInPlaceStatus(null, 40, null, null, "current-id", null);
        table.getStatus().conditions =
                List.of(new Condition(null, "Loading.", 4L, "Restoring", "False", "RestoredInPlace"));

        assertThat(Progress.ofRestoreInPlace(table, REQUEST, 4).line())
                .isEqualTo("[########------------] 40% Loading.");
    }

    @Test
    void shouldWaitForTheBackupThatUndoesARestoreInPlace() {
        table.getSpec().restoreInPlace = REQUEST;
        table.getStatus().restoreInPlace = new RestoreInPlaceStatus(null, 100, null, null, "current-id", null);
        table.getStatus().conditions = List.of(
                new Condition(null, "Serving.", 4L, "Restored", "True", "RestoredInPlace"),
                new Condition(null, "Writing the backup.", 4L, "Restoring", "True", "Reconciling"));
        assertThat(Progress.ofRestoreInPlace(table, REQUEST, 4).state()).isEqualTo(State.RUNNING);

        table.getStatus().restoreInPlace = new RestoreInPlaceStatus(null, 100, "arn", null, "current-id", null);
        assertThat(Progress.ofRestoreInPlace(table, REQUEST, 4).state()).isEqualTo(State.DONE);
    }

    @Test
    void shouldFailIfGitOpsRemovesTheRequest() {
        table.getSpec().restoreInPlace = null;

        assertThat(Progress.ofRestoreInPlace(table, REQUEST, 3).state()).isEqualTo(State.FAILED);
    }

    @Test
    void shouldNotReportAnAdoptedTableAsRestored() {
        assertThat(Progress.ofRestore(table).state()).isEqualTo(State.FAILED);
    }

    @Test
    void shouldReportARecoveryOnlyInANewEpoch() {
        assertThat(Progress.ofRecovery(lost, lost).state()).isEqualTo(State.RUNNING);
        assertThat(Progress.ofRecovery(serving, lost).state()).isEqualTo(State.REJECTED);

        serving.getStatus().recoveryEpoch = 1L;

        assertThat(Progress.ofRecovery(serving, lost).state()).isEqualTo(State.DONE);
    }

    @Test
    void shouldStopWaitingIfTheLossChanges() {
        StoragePool changed = Golden.read("in-pool-without-quorum.yaml", StoragePool.class);
        changed.getStatus().quorumLoss = new PoolQuorumLoss("1-other", null, List.of(), List.of());

        assertThat(Progress.ofRecovery(changed, lost).state()).isEqualTo(State.REJECTED);
    }

    @Test
    void shouldFinishARejectionOnlyWhenThePoolIsReady() {
        StoragePool stopped = Golden.read("in-pool-with-poison-entries.yaml", StoragePool.class);

        assertThat(Progress.ofRejection(stopped, List.of("t2")).state()).isEqualTo(State.RUNNING);
        assertThat(Progress.ofRejection(stopped, List.of("earlier")).state()).isEqualTo(State.FAILED);
        assertThat(Progress.ofRejection(lost, List.of("t2")).state()).isEqualTo(State.RUNNING);
        assertThat(Progress.ofRejection(serving, List.of("t2")).state()).isEqualTo(State.DONE);
    }
}
