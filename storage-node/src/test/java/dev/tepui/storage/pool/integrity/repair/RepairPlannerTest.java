package dev.tepui.storage.pool.integrity.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.integrity.repair.RepairPlanner.Act;
import dev.tepui.storage.pool.integrity.repair.RepairPlanner.Wait;
import dev.tepui.storage.pool.member.membership.Readiness;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairPlannerTest {
    private static final MemberList THREE = MemberList.parse("a/a,b/b,c/c", 8010);
    private static final MemberHealth INTACT = new MemberHealth(Set.of(0), Set.of(0), false);

    private Placement placement = Placement.initial(THREE, 1).first();
    private List<Member> voters = THREE.members();
    private String role = "FOLLOWER";
    private MemberHealth third = INTACT;
    private Set<Integer> verified = Set.of(0);
    private boolean hasRoom = true;

    @ParameterizedTest
    @CsvSource({
        "RECORDS, DISCARD_REPLICAS",
        "TABLE_FILE, DISCARD_REPLICAS",
        "STORE, RESTART_TO_REPLACE_STORE",
        "LOG, RESTART_TO_SALVAGE_LOG"
    })
    void shouldReplaceNoMoreThanTheDamageRequires(Extent extent, Act expected) {
        assertThat(stepFor(extent)).isEqualTo(expected);
    }

    @Test
    void shouldDiscardNothingWithoutAVerifiedCopy() {
        verified = Set.of();
        role = Readiness.ROLE_ERROR;

        assertThat(stepFor(Extent.STORE)).isEqualTo(Wait.forCopyOf(0));
    }

    @Test
    void shouldDiscardNothingWithoutRoomForTheReplacement() {
        hasRoom = false;

        assertThat(stepFor(Extent.TABLE_FILE)).isEqualTo(Wait.FOR_ROOM);
    }

    @Test
    void shouldKeepAReplicaThatTheQuorumNeedsUnlessItHasFailed() {
        third = MemberHealth.UNAVAILABLE;
        assertThat(stepFor(Extent.TABLE_FILE))
                .isInstanceOfSatisfying(
                        Wait.class, wait -> assertThat(wait.isForQuorum()).isTrue());

        role = Readiness.ROLE_ERROR;
        assertThat(stepFor(Extent.TABLE_FILE)).isEqualTo(Act.DISCARD_REPLICAS);
    }

    @Test
    void shouldWaitForAThirdVoterOnlyIfOneWillCome() {
        voters = THREE.members().subList(0, 2);
        assertThat(stepFor(Extent.TABLE_FILE)).isInstanceOf(Wait.class);

        placement = placement.changing(THREE, MemberList.parse("a/a", 8010));
        assertThat(stepFor(Extent.TABLE_FILE)).isEqualTo(Act.DISCARD_REPLICAS);
    }

    @Test
    void shouldBringFilesBackOnlyIfNoBetterCopyExists() {
        assertThat(plan().forSetAside(Set.of(0), () -> true)).isEqualTo(Act.DELETE_SET_ASIDE);
        assertThat(plan().forSetAside(Set.of(0, 1), () -> true)).isEqualTo(Act.RESTART_TO_BRING_BACK);
        assertThat(plan().forSetAside(Set.of(0, 1), () -> false)).isInstanceOf(Wait.class);
    }

    @Test
    void shouldDeleteNothingBeforeTheCatalogueHasListedTheGroups() {
        placement = Placement.initial(THREE, 1);
        verified = Set.of(Replica.CATALOGUE);
        assertThat(plan().forSetAside(Set.of(), () -> true)).isInstanceOf(Wait.class);

        verified = Set.of();
        assertThat(plan().forSetAside(Set.of(), () -> true)).isEqualTo(Act.RESTART_TO_BRING_BACK);
    }

    private RepairPlanner.Step stepFor(Extent extent) {
        Damage damage = new Damage(extent, Damage.Finder.SCRUB, Path.of("1.sst"));
        Incident incident = new Incident(damage, 0, Incident.Stage.CONFIRMED, 0, List.of(), List.of(), List.of());
        return plan().forConfirmed(List.of(incident), Set.of(0));
    }

    private RepairPlanner plan() {
        List<Member> all = THREE.members();
        Replica.Status replica = new Replica.Status(
                0, role, null, 1, 1, 1, voters.stream().map(Member::address).toList());
        PoolHealth health = new PoolHealth(all.get(0), Map.of(all.get(1), INTACT, all.get(2), third));
        return new RepairPlanner(placement, List.of(replica), health, verified, hasRoom);
    }
}
