package dev.tepui.operator.status;

import static dev.tepui.crd.v1alpha1.condition.ConditionType.DATA_DAMAGED;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.DATA_VERIFIED;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.STORAGE_FAILING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.IntegrityState.Comparison;
import dev.tepui.admin.IntegrityState.Damage;
import dev.tepui.admin.IntegrityState.Scrub;
import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.PoolQuorumLoss;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import dev.tepui.operator.plan.pool.RequestedPass;
import dev.tepui.operator.table.PoolUpdateFilter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** From the members' reports about their data to the pool's plan, status and events. Member 0 leads all groups. */
class IntegrityStatusOfTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Path POOL =
            Path.of("src/test/resources/golden/pool/image-change-waits-for-the-window/in-pool.yaml");
    private static final long HOUR = 3_600_000;

    private final Map<Integer, List<Damage>> damage = new HashMap<>();
    private Set<Integer> unreachable = Set.of();
    private Set<Integer> earlierRelease = Set.of();
    private Set<Integer> failing = Set.of();
    private Scrub scrub = new Scrub(HOUR, null, 0, 0);
    private IntFunction<Comparison> comparisons = group -> new Comparison(group, HOUR, null, 0, null, false);
    private int groups = 2;
    private long now = 2 * HOUR;
    private StoragePool pool;

    @BeforeEach
    void readPool() throws IOException {
        pool = JSON.unmarshal(Files.readString(POOL), StoragePool.class);
    }

    @Test
    void shouldReportDataAsVerifiedOnlyAfterAllScrubsAndComparisons() {
        comparisons = group -> new Comparison(group, group == 1 ? null : HOUR, null, 0, null, false);
        reconcile();
        assertThat(integrity().verifiedAt()).isNull();
        assertThat(condition(DATA_VERIFIED)).startsWith("Unknown Verifying");

        comparisons = group -> new Comparison(group, HOUR / 2, null, 0, null, false);
        reconcile();
        assertThat(condition(DATA_VERIFIED)).startsWith("True Verified").contains("00:30:00Z");

        unreachable = Set.of(0);
        reconcile();
        assertThat(condition(DATA_VERIFIED)).startsWith("Unknown MembersUnreachable");
        assertThat(integrity().groups()).hasSize(3).allMatch(group -> group.verifiedAt() != null);
    }

    @Test
    void shouldReportWhatIsOverdueAndWhy() {
        comparisons = group ->
                new Comparison(group, group == 1 ? null : HOUR, null, 0, group == 1 ? "It moves." : null, false);
        now = 10 * HOUR;
        reconcile();
        assertThat(condition(DATA_VERIFIED)).startsWith("Unknown Verifying");

        now++;
        reconcile();
        assertThat(condition(DATA_VERIFIED))
                .startsWith("False VerificationOverdue The verification of group 1 is")
                .endsWith("It moves.");

        now += HOUR;
        reconcile();
        assertThat(condition(DATA_VERIFIED)).contains("default-a-0");
    }

    @Test
    void shouldClaimNothingForMembersOfAnEarlierRelease() {
        earlierRelease = Set.of(2);
        reconcile();
        assertThat(condition(DATA_VERIFIED)).startsWith("Unknown Verifying").contains("default-c-0");

        earlierRelease = Set.of(0, 1, 2);
        reconcile();
        assertThat(integrity()).isNull();
        assertThat(condition(DATA_VERIFIED)).isEmpty();
    }

    @Test
    void shouldStayBoundedAndUnchangedWhileAScheduledPassRuns() {
        groups = 400;
        comparisons =
                group -> new Comparison(group, HOUR - 1000L * group, HOUR, (double) now / (9 * HOUR), null, false);
        damage.put(
                1,
                IntStream.range(0, 80)
                        .mapToObj(file -> damage(file, file < 40 ? Damage.REPAIRED : Damage.REPAIRING))
                        .toList());
        reconcile();
        String before = JSON.asJson(pool.getStatus());

        now += HOUR;
        scrub = new Scrub(HOUR, now, 5, 10);

        assertThat(reconcile()).isEmpty();
        assertThat(JSON.asJson(pool.getStatus())).isEqualTo(before);
        assertThat(integrity().groups()).hasSize(256).anyMatch(group -> group.group() == 399);
        assertThat(integrity().damage()).hasSize(30);
    }

    @Test
    void shouldFollowARepairThroughARestartOfTheMember() {
        damage.put(1, List.of(damage(7, Damage.WAITING)));
        assertThat(reconcile()).contains("DamageFound", "RepairBlocked");
        assertThat(condition(DATA_DAMAGED))
                .contains("A scrub found damage in 7.sst on default-b-0", "group 0", "orders", "No quorum.");
        assertThat(condition(DATA_VERIFIED)).startsWith("False");
        assertThat(IntegrityFacts.ofTable(pool, "orders")).isEmpty();

        damage.put(1, List.of(damage(7, Damage.REPAIRING)));
        assertThat(reconcile()).containsExactly("RepairingDamage");
        unreachable = Set.of(1);
        assertThat(reconcile()).doesNotContain("RepairBlocked");
        assertThat(condition(DATA_DAMAGED)).startsWith("True RepairingDamage");
        now += IntegrityFacts.RESTART_TIME.toMillis() + 1_000;
        reconcile();
        assertThat(condition(DATA_DAMAGED)).startsWith("True RepairBlocked");

        unreachable = Set.of();
        damage.put(1, List.of(damage(7, Damage.REPAIRED)));
        assertThat(reconcile()).contains("DamageRepaired").doesNotContain("DamageFound");
        assertThat(condition(DATA_DAMAGED)).isEmpty();
    }

    @Test
    void shouldReportARepairAsBlockedAfterAQuorumLoss() {
        damage.put(1, List.of(damage(7, Damage.REPAIRING)));
        reconcile();
        pool.getStatus().quorumLoss = new PoolQuorumLoss("token", null, List.of(), List.of());

        assertThat(IntegrityFacts.ofPool(observed(), IntegrityReports.of(observed()), pool.getStatus(), Instant.EPOCH))
                .extracting(Fact::reason)
                .containsOnly(ConditionReason.REPAIR_BLOCKED);
    }

    @Test
    void shouldReportARepairBetweenTwoReconciliationsOnce() {
        reconcile();
        damage.put(1, List.of(damage(7, Damage.REPAIRED)));

        assertThat(reconcile()).containsExactly("DamageFound", "DamageRepaired");
        assertThat(reconcile()).isEmpty();
    }

    @Test
    void shouldNameTheTablesToRestoreInAPoolWithOneMember() {
        pool.getSpec().zones = pool.getSpec().zones.subList(0, 1);
        comparisons = group -> null;
        reconcile();
        assertThat(condition(DATA_VERIFIED)).startsWith("True");
        StoragePool intact = JSON.clone(pool);

        damage.put(0, List.of(damage(7, Damage.NO_OTHER_COPY)));
        reconcile();
        assertThat(new PoolUpdateFilter().accept(pool, intact)).isTrue();
        assertThat(observed().damagedMembers()).as("no restart waits").isEmpty();
        unreachable = Set.of(0);
        reconcile();

        assertThat(condition(DATA_DAMAGED)).startsWith("True NoOtherCopy").contains("restore orders");
        assertThat(IntegrityFacts.ofTable(pool, "orders")).isPresent();
        assertThat(IntegrityFacts.ofTable(pool, "carts")).isEmpty();
    }

    @Test
    void shouldRememberADivergenceAndAFailingDiskWhileTheMemberIsUnreachable() {
        comparisons = group -> new Comparison(group, HOUR, null, 0, null, group == 1);
        failing = Set.of(0);
        assertThat(reconcile()).contains("DivergedWithoutMajority", "RepeatedDamage");

        unreachable = Set.of(0);
        reconcile();

        assertThat(condition(DATA_DAMAGED)).contains("replicas of group 1 differ");
        assertThat(condition(STORAGE_FAILING)).contains("default-a-0");
    }

    @Test
    void shouldRetryARequestUntilEverythingHasBeenVerifiedSince() {
        scrub = new Scrub(HOUR, HOUR + 1, 9, 10);
        request("first");
        reconcile();
        assertThat(integrity().request().progressPercent()).isZero();
        assertThat(RequestedPass.of(observed()))
                .contains(new RequestedPass(Instant.ofEpochMilli(now), Member.hosts(pool)));

        now += HOUR;
        scrub = new Scrub(2 * HOUR, null, 0, 0);
        comparisons = group -> new Comparison(group, HOUR, 2 * HOUR, 0.5, null, false);
        reconcile();
        assertThat(integrity().request().progressPercent()).isEqualTo(75);
        assertThat(RequestedPass.of(observed()).orElseThrow().hosts()).hasSize(1);
        assertThat(IntegrityStatusOf.isChanging(integrity())).isTrue();

        comparisons = group -> new Comparison(group, 2 * HOUR, null, 0, null, false);
        reconcile();
        scrub = new Scrub(null, null, 0, 0);
        reconcile();
        assertThat(integrity().request().hasFinished())
                .as("also with a new volume")
                .isTrue();
        assertThat(RequestedPass.of(observed())).isEmpty();

        request("second");
        reconcile();
        assertThat(integrity().request().progressPercent()).isZero();
    }

    @Test
    void shouldNeitherEvictNorScaleInDuringARepair() {
        pool.getStatus().cells = 2;
        assertThat(planned(PodDisruptionBudget.class)
                        .getSpec()
                        .getMinAvailable()
                        .getIntVal())
                .isEqualTo(5);
        assertThat(reconciliation().plan().scaling().memberUpdate()).isPresent();

        damage.put(1, List.of(damage(7, Damage.REPAIRING)));
        reconcile();

        assertThat(planned(PodDisruptionBudget.class)
                        .getSpec()
                        .getMinAvailable()
                        .getIntVal())
                .isEqualTo(6);
        assertThat(reconciliation().plan().scaling().memberUpdate()).isEmpty();
        assertThat(condition(ConditionType.RECONCILING)).contains("until the repair of default-a-1");
    }

    @Test
    void shouldPassTheIntervalToTheMembers() {
        pool.getSpec().verificationIntervalHours = 24;

        assertThat(planned(ConfigMap.class).getData()).containsEntry("TEPUI_VERIFICATION_INTERVAL_HOURS", "24");
    }

    private static Damage damage(int file, String state) {
        return new Damage(
                file + ".sst",
                List.of(0),
                List.of("orders"),
                "scrub",
                HOUR,
                state,
                Damage.WAITING.equals(state) ? "No quorum." : null,
                Damage.REPAIRED.equals(state) ? HOUR : null);
    }

    private void request(String value) {
        pool.getMetadata().setAnnotations(Map.of(Annotations.VERIFICATION_REQUESTED_AT, value));
    }

    /** Stores the status as JSON, and returns the reasons of the events. */
    private List<String> reconcile() {
        StoragePoolStatus status = reconciliation().status();
        List<Notice> notices = PoolStatusOf.notices(pool, status);
        pool.setStatus(JSON.clone(status));
        return notices.stream().map(Notice::reason).toList();
    }

    private <T> T planned(Class<T> type) {
        return reconciliation().plan().apply().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    private PoolIntegrity integrity() {
        return pool.getStatus().integrity;
    }

    private String condition(ConditionType type) {
        return Conditions.find(pool.getStatus().conditions, type)
                .map(found -> found.getStatus() + " " + found.getReason() + " " + found.getMessage())
                .orElse("");
    }

    private PoolReconciliation reconciliation() {
        return new PoolReconciliation(observed(), Instant.ofEpochMilli(now));
    }

    private ObservedPool observed() {
        Map<String, NodeResponse<NodeStatus>> members = new TreeMap<>();
        Map<String, MemberPod> pods = new TreeMap<>();
        for (String host : Member.hosts(pool)) {
            int member = members.size();
            members.put(
                    host,
                    unreachable.contains(member)
                            ? new NodeResponse.Unreachable<>("down")
                            : new NodeResponse.Ok<>(report(member, host)));
            pods.put(
                    Member.podOf(host),
                    new MemberPod(
                            "1", true, false, false, false, false, Optional.empty(), null, null, null, List.of()));
        }
        return new ObservedPool(
                pool,
                Map.of(),
                Map.of(),
                true,
                Optional.empty(),
                members,
                List.of(),
                pods,
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
    }

    private NodeStatus report(int member, String host) {
        List<Integer> led = member == 0 ? IntStream.range(-1, groups).boxed().toList() : List.of();
        List<NodeStatus.Place> places =
                Collections.nCopies(groups, new NodeStatus.Place(Member.cells(pool) - 1, null, 0, 0));
        Map<String, Object> report = new HashMap<>(Map.of("node", host, "formed", true, "ready", true));
        report.put("poolId", pool.getStatus().poolID);
        report.put(
                "placement",
                new NodeStatus.Placement(1, Member.list(Member.of(pool)), Member.cells(pool), 0, places, null, null));
        report.put(
                "groups",
                led.stream()
                        .map(group -> Map.of("group", group, "role", "LEADER"))
                        .toList());
        if (!earlierRelease.contains(member)) {
            report.put("poolVersion", new NodeStatus.PoolVersion(16, 16, null));
            List<Comparison> compared = led.stream()
                    .map(comparisons::apply)
                    .filter(Objects::nonNull)
                    .toList();
            report.put(
                    "integrity",
                    new IntegrityState(10 * HOUR, 0, scrub, compared, damage.get(member), failing.contains(member)));
        }
        return AdminCodec.readResponse(AdminCodec.write(report), NodeStatus.class);
    }
}
