package dev.tepui.storage.pool.member.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.LeaderOverrides;
import dev.tepui.storage.model.pool.LeaderOverrides.Shift;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.member.load.LoadMessage.PoolLoad;
import dev.tepui.storage.pool.member.load.LoadMessage.Report;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests load reporting with three members and four groups. The groups that the first member leads are busy. */
class LoadReportsTest {
    private static final MemberList MEMBERS = MemberList.parse("a/a0,b/b0,c/c0", 8010);
    private static final int GROUPS = 4;

    private final VirtualTime time = new VirtualTime();
    private final RandomGenerator random = Seed.random(LoadReportsTest.class);
    private final Faults faults = new Faults();
    private final FakeNetwork network = new FakeNetwork(time, random, faults);
    private final List<FakeGroup> groups = new ArrayList<>();
    private final Map<String, LoadReports> members = new TreeMap<>();
    private final MachineGroups catalogue = new MachineGroups(GROUPS);
    private Placements placements = new Placements(Placement.initial(MEMBERS, GROUPS));

    /** The total CPU time of each member. */
    private long usedNanos;

    LoadReportsTest() {
        catalogue.apply(Replica.CATALOGUE, new Command.PlacePool(MEMBERS, 1, GROUPS));
        catalogue.apply(Replica.CATALOGUE, new Command.RaiseVersion(PoolVersion.NEWEST));
        Catalogue known = catalogue.catalogue();
        placements.learn(known);
        for (int group = Replica.CATALOGUE; group < GROUPS; group++) {
            FakeGroup one = new FakeGroup(group, time, random, faults, command -> command);
            MEMBERS.members().forEach(member -> one.members().add(member.address()));
            groups.add(one);
        }
        groups.getFirst().lead("c0:8010");
        MEMBERS.members().forEach(this::start);
    }

    private void start(Member member) {
        LoadReports reports = new LoadReports(
                placements,
                member,
                () -> groups.stream().map(group -> group.at(member.address())).toList(),
                network.at(member.address()),
                time,
                new CpuUsage(() -> 2, () -> usedNanos, () -> -1, () -> -1),
                group -> 0,
                () -> new Disk(100, 90, false, false));
        network.at(member.address()).handle(reports::handle);
        members.put(member.host(), reports);
        reports.start();
    }

    /** Groups 0 and 3 each use two fifths of the two CPUs, a fifth of that for applying the log. */
    private void serve(int seconds) {
        for (int second = 0; second < seconds; second++) {
            groups.get(1).applied(160_000_000);
            groups.get(4).applied(160_000_000);
            usedNanos += 1_600_000_000L;
            time.pass(1_000);
        }
    }

    private Optional<Member> leader(String asked, int group) {
        Placement placement = placements.get();
        return members.get(asked).leader(placement, group);
    }

    @Test
    void shouldDistributeGroupLoadsToAllMembers() {
        serve(150);

        members.forEach((host, reports) -> {
            assertThat(reports.loads().of(0)).as(host).isCloseTo(0.4, within(0.02));
            assertThat(reports.loads().of(1)).as(host).isZero();
            assertThat(reports.loads().of(3)).as(host).isCloseTo(0.4, within(0.02));
        });
    }

    /** The next catalogue leader, and a restarted member, continue from the aggregate that they received. */
    @Test
    void shouldSurviveACatalogueFailover() {
        serve(150);
        groups.getFirst().lead("a0:8010");
        members.get("c0").close();
        start(MEMBERS.byHost("c0").orElseThrow());
        time.pass(3_000);

        members.forEach(
                (host, reports) -> assertThat(reports.loads().of(0)).as(host).isCloseTo(0.4, within(0.02)));
    }

    /**
     * By default a0 leads all groups. A member that does not know of the override would transfer the leadership back.
     */
    @Test
    void shouldSpreadBusyLeadersOnceAllMembersKnowOfIt() {
        assertThat(leader("a0", 0)).isEqualTo(leader("a0", 3));
        boolean undecided = false;
        for (int second = 0; second < 300; second++) {
            serve(1);
            for (int group : List.of(0, 3)) {
                List<Optional<Member>> reported = members.keySet().stream()
                        .map(host -> leader(host, group))
                        .toList();
                undecided |= reported.contains(Optional.<Member>empty());
                Set<Member> wanted = new HashSet<>();
                reported.forEach(member -> member.ifPresent(wanted::add));
                assertThat(wanted)
                        .as("group %d, second %d: %s", group, second, reported)
                        .hasSizeLessThan(2);
            }
        }
        assertThat(undecided).isTrue();
        assertThat(leader("a0", 0)).isPresent().isNotEqualTo(leader("a0", 3));
        assertThat(leader("b0", 3)).isPresent().isEqualTo(leader("a0", 3));
    }

    /** The move would stall until the member returns, and block all other moves meanwhile. */
    @Test
    void shouldSendNoGroupToACellWithAnUnresponsiveMember() {
        serve(150);
        assertThat(members.get("c0").loads().fullCells()).isEmpty();

        members.get("b0").close();
        serve(150);

        assertThat(members.get("c0").loads().fullCells()).containsExactly(0);
    }

    @Test
    void shouldNotCountGroupMovesAsLoad() {
        MemberList twoCells = MemberList.parse("a/a0,a/a1,b/b0,b/b1,c/c0,c/c1", 8010);
        catalogue.apply(Replica.CATALOGUE, new Command.PlacePool(twoCells, 2, GROUPS));
        catalogue.apply(Replica.CATALOGUE, new Command.MoveGroup(3, 1));
        placements.learn(catalogue.catalogue());
        serve(150);
        assertThat(members.get("c0").loads().of(0)).isZero();

        catalogue.apply(Replica.CATALOGUE, new Command.NoteArrival(3, 1));
        placements.learn(catalogue.catalogue());
        serve(150);
        assertThat(members.get("c0").loads().of(0)).isCloseTo(0.4, within(0.02));
    }

    @Test
    void shouldTolerateAnUnreliableNetwork() {
        faults.lostRequest = faults.lostResponse = faults.doubled = faults.late = 0.2;
        serve(600);

        members.forEach(
                (host, reports) -> assertThat(reports.loads().of(0)).as(host).isCloseTo(0.4, within(0.05)));
    }

    @Test
    void shouldDecodeWhatItEncodes() {
        Report report = new Report("a0:8010", 0.25, Map.of(-1, 0.001, 3, 0.5));
        PoolLoad agreement = new PoolLoad(
                new GroupLoads(List.of(0.5, 0.25), Set.of(1)),
                new LeaderOverrides(new TreeMap<>(Map.of(1, new Shift(0, 2)))));

        assertThat(MessageKind.of(report.encode())).isEqualTo(MessageKind.LOAD_REPORT);
        assertThat(Report.decode(report.encode())).isEqualTo(report);
        assertThat(PoolLoad.decode(agreement.encode())).isEqualTo(agreement);
    }
}
