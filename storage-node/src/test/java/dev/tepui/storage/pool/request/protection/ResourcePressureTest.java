package dev.tepui.storage.pool.request.protection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.logging.Handler;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how members share their disk state. The pool has two cells in three zones, with group 0 on cell 0 and group 1
 * on cell 1.
 */
class ResourcePressureTest {
    private static final long TOTAL = 1_000;
    private static final long LOW = 99;
    private static final long ROUND_MILLIS = 2_500;
    private static final MemberList MEMBERS = MemberList.parse("a/a0,a/a1,b/b0,b/b1,c/c0,c/c1", 8010);

    private Placement placement = Placement.initial(MEMBERS, 2);
    private final VirtualTime time = new VirtualTime();
    private final FakeNetwork network = new FakeNetwork(time, Seed.random(ResourcePressureTest.class), new Faults());
    private final Map<String, Long> free = new HashMap<>();
    private final Set<String> vectors = new HashSet<>();
    private final Map<String, ResourcePressure> members = new HashMap<>();

    @BeforeEach
    void start() {
        for (Member member : MEMBERS.members()) {
            Messenger messenger = network.at(member.address());
            ResourcePressure.Volume volume = new ResourcePressure.Volume(
                    () -> TOTAL, () -> free.getOrDefault(member.host(), TOTAL), Disk.AUTOMATIC_RESERVE);
            ResourcePressure disks = new ResourcePressure(
                    () -> placement, member, messenger, time, volume, () -> vectors.contains(member.host()));
            MessageDispatcher messages = new MessageDispatcher();
            disks.registerHandlers(messages);
            messenger.handle(messages);
            members.put(member.host(), disks);
        }
        members.values().forEach(ResourcePressure::start);
        time.pass(ROUND_MILLIS);
    }

    private void assertTooLow(int group, boolean wanted) {
        time.pass(ROUND_MILLIS);
        members.forEach((host, disks) ->
                assertThat(disks.areDisksTooLowFor(group)).as(host).isEqualTo(wanted));
    }

    @Test
    void shouldAcceptWritesWhileAMajorityHasSpace() {
        assertTooLow(0, false);
        free.put("b0", 0L);
        assertTooLow(0, false);
        free.put("c0", LOW);
        assertTooLow(0, true);
        assertTooLow(Replica.CATALOGUE, true);
        assertTooLow(1, false);
    }

    @Test
    void shouldProtectTheVolumesThatAGroupIsLeavingUntilItHasArrived() {
        free.put("a0", LOW);
        free.put("b0", LOW);

        placement = placement.first().moving(0, 1);
        assertTooLow(0, true);

        placement = placement.arrived(0, 1);
        assertTooLow(0, false);
    }

    @Test
    void shouldResumeOnlyWhenClearlyMoreThanTheReserveIsFree() {
        free.put("a0", LOW);
        free.put("b0", LOW);
        assertTooLow(0, true);
        free.put("a0", 110L);
        assertTooLow(0, true);
        free.put("a0", 125L);
        assertTooLow(0, false);
    }

    @Test
    void shouldKeepTheLastStateOfAnUnreachableMember() {
        free.put("a0", LOW);
        free.put("b0", LOW);
        time.pass(ROUND_MILLIS);
        network.stop("b0:8010");
        time.pass(10 * ROUND_MILLIS);
        assertThat(members.get("c1").areDisksTooLowFor(0)).isTrue();
        network.restart("b0:8010");
        free.put("b0", TOTAL);
        assertTooLow(0, false);
    }

    /** Writers on fast disks use up a small reserve within a second. */
    @Test
    void shouldPollMoreOftenWhenLessSpaceIsFree() {
        free.put("a0", LOW);
        free.put("b0", LOW);
        free.put("c0", 150L);
        time.pass(ROUND_MILLIS);
        free.put("a0", TOTAL);
        assertTooLow(0, false);
        free.put("a0", LOW);
        time.pass(200);
        assertThat(members.get("a0").areDisksTooLowFor(0)).as("itself").isTrue();
        assertThat(members.get("c0").areDisksTooLowFor(0)).as("nearly low, too").isTrue();
    }

    @Test
    void shouldReserveATenthButNeverMoreThanALargeVolumeNeeds() {
        assertThat(Disk.of(TOTAL, LOW, Disk.AUTOMATIC_RESERVE, false).low()).isTrue();
        assertThat(Disk.of(TOTAL, LOW + 1, Disk.AUTOMATIC_RESERVE, false).low()).isFalse();
        assertThat(Disk.of(10L << 40, 81L << 30, Disk.AUTOMATIC_RESERVE, false).low())
                .isFalse();
        assertThat(Disk.reserveBytes(500L << 30, Disk.AUTOMATIC_RESERVE)).isEqualTo(20L << 30);
        assertThat(Disk.of(10L << 40, 79L << 30, Disk.AUTOMATIC_RESERVE, false).low())
                .isTrue();
        assertThat(Disk.of(TOTAL, 0, 0, false).low()).isFalse();
        assertThat(Disk.of(TOTAL, 0, 0, false).nearlyLow()).isFalse();
        assertThat(Disk.of(TOTAL, 200, Disk.AUTOMATIC_RESERVE, false).nearlyLow())
                .isFalse();
        assertThat(Disk.of(TOTAL, 199, Disk.AUTOMATIC_RESERVE, false).nearlyLow())
                .isTrue();
        assertThat(Disk.of(TOTAL, 500, 501, false).low()).isTrue();
    }

    /** Every replica of a group holds all its vectors. Disk pressure is tracked separately. */
    @Test
    void shouldReportLowVectorMemoryForAGroupIfOneVoterIsLow() {
        vectors.add("b0");
        free.put("b0", LOW);
        time.pass(ROUND_MILLIS);
        members.forEach((host, shortages) -> {
            assertThat(shortages.isMemoryForVectorsLow()).as(host).isTrue();
            assertThat(shortages.isMemoryForVectorsLowFor(0)).as(host).isTrue();
            assertThat(shortages.isMemoryForVectorsLowFor(1)).as(host).isFalse();
            assertThat(shortages.areDisksTooLowFor(0)).as(host).isFalse();
        });
        vectors.clear();
        time.pass(ROUND_MILLIS);
        members.forEach((host, shortages) ->
                assertThat(shortages.isMemoryForVectorsLow()).as(host).isFalse());
    }

    /** A member of version 7 knows one response value for low, and treats all others as enough space. */
    @Test
    void shouldRespondLikeEarlierVersionsWhileThereAreNoVectors() throws Exception {
        ResourcePressure one = members.get("a0");
        assertThat(one.handle().toCompletableFuture().get()).containsExactly(0);
        free.put("a0", LOW);
        time.pass(ROUND_MILLIS);
        assertThat(one.handle().toCompletableFuture().get()).containsExactly(1);
    }

    /** Otherwise each of a thousand members would poll all others: a million messages per second. */
    @Test
    void shouldPollAFewMembersOfALargePoolInRotation() {
        MemberList large = MemberList.parse(
                Stream.of("a", "b", "c")
                        .flatMap(zone -> IntStream.range(0, 100).mapToObj(cell -> zone + "/" + zone + cell))
                        .collect(Collectors.joining(",")),
                8010);
        Map<String, Integer> asked = new HashMap<>();
        Messenger counting = new Messenger() {
            @Override
            public void handle(Handler handler) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<byte[]> send(String address, byte[] request, Duration timeout) {
                asked.merge(address, 1, Integer::sum);
                return new CompletableFuture<>();
            }
        };
        VirtualTime ownTime = new VirtualTime();
        ResourcePressure.Volume volume = new ResourcePressure.Volume(() -> TOTAL, () -> TOTAL, Disk.AUTOMATIC_RESERVE);
        ResourcePressure disks = new ResourcePressure(
                () -> Placement.initial(large, 3),
                large.byHost("a0").orElseThrow(),
                counting,
                ownTime,
                volume,
                () -> false);
        disks.start();
        ownTime.pass(9_500);

        assertThat(asked).as("all within ten seconds").hasSize(299);
        assertThat(asked.get("b0:8010")).as("of its own cell").isEqualTo(10);
        assertThat(asked.values().stream().mapToInt(Integer::intValue).sum()).isEqualTo(10 * (2 + 32));
    }
}
