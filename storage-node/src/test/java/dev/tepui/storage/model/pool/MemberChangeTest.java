package dev.tepui.storage.model.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberChangeTest {
    private static final MemberList MEMBERS = MemberList.parse("a/a0,a/a1,b/b0,b/b1,c/c0,c/c1", 1);
    private static final Placement MOVING =
            Placement.initial(MEMBERS, 2).first().moving(0, 1);

    private final List<String> voters = new ArrayList<>(List.of("a0:1", "b0:1", "c0:1"));
    private String leader = "a0:1";
    private final List<String> steps = new ArrayList<>();

    private boolean step(Placement placement) {
        MemberChange change = MemberChange.next(placement, 0, voters, Set.copyOf(voters), leader);
        switch (change) {
            case MemberChange.Add add -> {
                voters.add(add.member().address());
                steps.add("+" + add.member().host());
            }
            case MemberChange.Remove remove -> {
                assertThat(remove.address()).isNotEqualTo(leader);
                assertThat(voters.remove(remove.address())).isTrue();
                steps.add("-" + remove.address().replace(":1", ""));
            }
            case MemberChange.TransferLeadership transferLeadership -> {
                assertThat(voters)
                        .containsAll(transferLeadership.to().stream()
                                .map(Member::address)
                                .toList());
                leader = transferLeadership.to().getFirst().address();
                steps.add("leader " + transferLeadership.to().getFirst().host());
            }
            case MemberChange.Wait later -> throw new AssertionError("all voters are reachable");
            case MemberChange.Done done -> {
                return false;
            }
        }
        return true;
    }

    @Test
    void shouldMoveOneZoneAtATime() {
        while (step(MOVING)) {
            assertThat(steps).hasSizeLessThan(20);
        }
        assertThat(steps).containsExactly("+b1", "-b0", "+c1", "-c0", "leader b1", "+a1", "-a0");
    }

    /** The preferred leader may be down, and the move must not wait for it to return. */
    @Test
    void shouldListEveryCandidateForLeadership() {
        voters.clear();
        voters.addAll(List.of("a0:1", "b1:1", "c1:1"));

        MemberChange change = MemberChange.next(MOVING, 0, voters, Set.copyOf(voters), leader);

        assertThat(change)
                .isEqualTo(new MemberChange.TransferLeadership(List.of(
                        MEMBERS.byHost("b1").orElseThrow(), MEMBERS.byHost("c1").orElseThrow())));
    }

    /** With four voters, two reject every vote request while they hear from their leader. */
    @ParameterizedTest
    @ValueSource(strings = {"a0:1", "b0:1", "c0:1"})
    void shouldTransferLeadershipOnceAndAmongThreeVoters(String first) {
        leader = first;
        int leadershipTransfers = 0;
        while (step(MOVING)) {
            if (steps.getLast().startsWith("leader")) {
                leadershipTransfers++;
                assertThat(voters).hasSize(3);
            }
            assertThat(steps).hasSizeLessThan(20);
        }
        assertThat(leadershipTransfers).isEqualTo(1);
        assertThat(voters).containsExactlyInAnyOrder("a1:1", "b1:1", "c1:1");
    }

    /** The group moved back and forth, ended up with a voter from the other cell, and now moves to a third cell. */
    @Test
    void shouldCompleteTheMoveWithAnExtraVoter() {
        MemberList members = MemberList.parse("a/a0,a/a1,a/a2,b/b0,b/b1,b/b2,c/c0,c/c1,c/c2", 1);
        Placement moving = Placement.initial(members, 3).first().moving(0, 2);
        voters.add("a1:1");
        while (step(moving)) {
            assertThat(steps).hasSizeLessThan(20);
        }
        assertThat(steps).first().isEqualTo("-a1");
        assertThat(voters).containsExactlyInAnyOrder("a2:1", "b2:1", "c2:1");
    }

    @Test
    void shouldMoveAGroupOfOneVoter() {
        MemberList members = MemberList.parse("a/a0,a/a1", 1);
        Placement moving = Placement.initial(members, 2).first().moving(0, 1);
        voters.removeAll(List.of("b0:1", "c0:1"));
        while (step(moving)) {
            assertThat(steps).hasSizeLessThan(10);
        }
        assertThat(steps).containsExactly("+a1", "leader a1", "-a0");
    }

    /** For any leader, any data loss and any destination, the move completes and no zone is left out. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void shouldCompleteTheMoveDespiteRandomEvents(long seed) {
        Random random = new Random(seed);
        Placement placement = MOVING;
        for (int i = 0; i < 60; i++) {
            switch (random.nextInt(12)) {
                case 0 -> placement = placement.moving(0, placement.place(0).from());
                case 1 -> leader = voters.get(random.nextInt(voters.size()));
                // A member that has lost its data leaves first.
                case 2 -> {
                    String lost = voters.get(random.nextInt(voters.size()));
                    if (voters.size() > 2 && !lost.equals(leader)) {
                        voters.remove(lost);
                    }
                }
                default -> step(placement);
            }
            assertThat(voters).as("seed %d", seed).hasSizeBetween(2, 4);
        }
        for (int i = 0; i < 20 && step(placement); i++) {
            assertThat(zones()).as("seed %d", seed).isGreaterThanOrEqualTo(2);
        }
        assertThat(voters)
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(
                        placement.voters(0).stream().map(Member::address).toList());
    }

    /** Each letter is a zone. */
    private Placement changing(String from, String to) {
        MemberList former = MemberListChangeTest.members(from, 1);
        voters.clear();
        former.members().forEach(member -> voters.add(member.address()));
        return Placement.initial(former, 1).first().changing(former, MemberListChangeTest.members(to, 1));
    }

    @ParameterizedTest
    @CsvSource({"a,abc", "a,x", "a,xyz", "abc,xbc", "abc,xyz", "abc,abcde", "abcde,bcd", "abcde,xyz", "abc,b", "abc,x"})
    void shouldChangeZonesWithoutFewerVotersThanEitherListHas(String from, String to) {
        for (char first : from.toCharArray()) {
            Placement placement = changing(from, to);
            leader = first + "0:1";
            steps.clear();

            while (step(placement)) {
                assertThat(voters).hasSizeGreaterThanOrEqualTo(Math.min(from.length(), to.length()));
                assertThat(steps).hasSizeLessThan(20);
            }

            assertThat(voters)
                    .containsExactlyInAnyOrderElementsOf(
                            placement.voters(0).stream().map(Member::address).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"b0:1,c0:1", "c0:1,b0:1"})
    void shouldRemoveAnUnreachableVoterFirst(String reachable, String unreachable) {
        assertThat(MemberChange.next(changing("abc", "a"), 0, voters, Set.of(leader, reachable), leader))
                .isEqualTo(new MemberChange.Remove(unreachable));
    }

    @Test
    void shouldKeepAVoterThatTheQuorumNeeds() {
        assertThat(MemberChange.next(changing("abc", "c"), 0, voters, Set.of(leader, "b0:1"), leader))
                .isEqualTo(new MemberChange.Wait());
    }

    @Test
    void shouldKeepFormerMembersInTheCatalogueUntilAllGroupsHaveLeftThem() {
        Placement placement = changing("abc", "abx");
        voters.add("x0:1");
        Placement moved = placement.changed(0, placement.change().since());

        assertThat(Stream.of(placement, moved))
                .map(each -> MemberChange.next(each, Placement.CATALOGUE, voters, Set.copyOf(voters), leader))
                .containsExactly(new MemberChange.Wait(), new MemberChange.Remove("c0:1"));
    }

    private long zones() {
        return voters.stream()
                .map(voter -> voter.charAt(0))
                .collect(Collectors.toSet())
                .size();
    }
}
