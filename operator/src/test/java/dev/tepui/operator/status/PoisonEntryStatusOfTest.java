package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.QuorumState;
import dev.tepui.admin.StoppedGroup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import dev.tepui.operator.plan.pool.PoisonEntry;
import dev.tepui.operator.plan.pool.PoolPlan;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** From the members' reports of stopped groups to the pool's plan, status and events. */
class PoisonEntryStatusOfTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Path POOL =
            Path.of("src/test/resources/golden/pool/image-change-waits-for-the-window/in-pool.yaml");

    private final Map<String, NodeResponse<NodeStatus>> members = new TreeMap<>();
    private StoragePool pool;

    @BeforeEach
    void stopAGroupOnTwoMembers() throws IOException {
        pool = JSON.unmarshal(Files.readString(POOL), StoragePool.class);
        report(0);
        report(1, stop(3, null, null));
        report(2, stop(3, null, null));
    }

    @Test
    void shouldNameTheEntryAndTheCommandInAWarning() {
        assertThat(condition().getMessage())
                .startsWith("Log entry 7 (UpdateItem on orders) fails to apply, and has stopped group 3 on"
                        + " default-b-0, default-c-0.")
                .endsWith("--namespace shop storagepool default tepui.dev/reject-entries=token3");
        assertThat(PoolStatusOf.notices(pool, status()))
                .contains(new Notice(true, "EntryNeedsDecision", condition().getMessage()));
    }

    @Test
    void shouldRejectOnlyTheConfirmedEntry() {
        assertThat(recipients()).isEmpty();
        confirm("token33");
        assertThat(recipients()).isEmpty();

        confirm("earlier, token3");
        assertThat(recipients()).containsExactly(host(1));
        assertThat(condition().getReason()).isEqualTo("RejectingEntry");

        report(1);
        report(2);
        assertThat(status().poisonEntries).isNull();
        assertThat(status().conditions).extracting(Condition::getType).doesNotContain("PoisonEntry");
    }

    @Test
    void shouldNotRejectWhileAnyMemberReportsAnObstacleOrARebuild() {
        confirm("token3");

        report(2, stop(3, null, "A member does not respond."));
        assertThat(recipients()).isEmpty();
        assertThat(condition().getReason()).isEqualTo("EntryBlocked");
        assertThat(condition().getMessage()).endsWith("A member does not respond.");

        report(2, stop(3, host(0), null));
        assertThat(recipients()).isEmpty();
        assertThat(condition().getReason()).isEqualTo("RebuildingReplicas");
        assertThat(condition().getMessage()).endsWith("rebuilt from default-a-0.");
    }

    @Test
    void shouldOfferOneCommandForTheEntriesThatItDescribes() {
        report(0, stop(-1, null, null), stop(0, host(1), null), stop(1, null, "A member does not respond."));

        assertThat(status().poisonEntries).hasSize(4);
        assertThat(condition().getMessage()).contains("the catalogue", "1 more").endsWith("=token-1,token3");
    }

    @Test
    void shouldNotWaitForTheMaintenanceWindowWhileAGroupIsStopped() {
        assertThat(plan().nextWindow()).isEmpty();

        report(1);
        report(2);
        assertThat(plan().nextWindow()).isPresent();
    }

    private static StoppedGroup stop(int group, String source, String obstacle) {
        return new StoppedGroup(group, 7, "UpdateItem", List.of("orders"), "token" + group, source, obstacle);
    }

    private String host(int member) {
        return Member.hosts(pool).get(member);
    }

    private void report(int member, StoppedGroup... stops) {
        QuorumState quorum = new QuorumState(0, "", List.of(3), List.of(), null, List.of(stops));
        Map<String, Object> report =
                Map.of("node", host(member), "formed", true, "poolId", pool.getStatus().poolID, "quorum", quorum);
        members.put(host(member), new NodeResponse.Ok<>(JSON.convertValue(report, NodeStatus.class)));
    }

    private void confirm(String tokens) {
        pool.getMetadata().setAnnotations(Map.of(Annotations.REJECT_ENTRIES, tokens));
    }

    private List<String> recipients() {
        return plan().poisonEntries().stream()
                .filter(PoisonEntry::shouldBeRejected)
                .map(PoisonEntry::host)
                .toList();
    }

    private Condition condition() {
        return Conditions.find(status().conditions, ConditionType.POISON_ENTRY).orElseThrow();
    }

    private ObservedPool observed() {
        return new ObservedPool(
                pool,
                Map.of(),
                Map.of(),
                true,
                Optional.empty(),
                members,
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
    }

    private PoolPlan plan() {
        return new PoolReconciliation(observed(), Instant.EPOCH).plan();
    }

    private StoragePoolStatus status() {
        return new PoolReconciliation(observed(), Instant.EPOCH).status();
    }
}
