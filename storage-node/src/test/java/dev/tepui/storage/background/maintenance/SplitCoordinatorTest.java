package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests a split that needs a long preparation, and during which members of the group lose their data. */
class SplitCoordinatorTest {
    private static final MemberList MEMBERS = MemberList.parse("a/a0,b/b0,c/c0", 8010);

    private final VirtualTime time = new VirtualTime();
    private final MachineGroups pool = new MachineGroups(1);
    private final Placements placements = new Placements(Placement.initial(MEMBERS, 1));
    private final FakeGroup parent =
            new FakeGroup(0, time, Seed.random(SplitCoordinatorTest.class), new Faults(), command -> command);

    /** The voters named in each split attempt. The first attempt arrives while a transaction is in flight. */
    private final List<List<String>> tries = new ArrayList<>();

    /** The number of PrepareSplit entries that complete the copy. */
    private int steps = 300;

    private int preparations;
    private long patienceMillis = 10_000;

    private final Groups groups = new Groups() {
        @Override
        public GroupLayout layout() {
            return pool.layout();
        }

        @Override
        public long appliedIndex(int group) {
            return pool.appliedIndex(group);
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            if (command instanceof Command.PrepareSplit && ++preparations < steps) {
                assertThat(tries).isEmpty();
                return CompletableFuture.completedFuture(
                        new Reply.Rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "the copy is incomplete"));
            }
            if (command instanceof Command.SplitGroup split) {
                tries.add(split.voters());
                if (tries.size() == 1) {
                    parent.members().set(2, "c0 without data");
                    return CompletableFuture.completedFuture(
                            new Reply.Rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "transactions are in progress"));
                }
            }
            return pool.write(group, command);
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            return pool.read(group, read, consistent);
        }
    };

    /** Runs the split on a leader that has no replica of the new group, because it was not among the named voters. */
    private GroupLayout split() {
        pool.apply(Replica.CATALOGUE, new Command.PlacePool(MEMBERS, 1, 1));
        pool.apply(Replica.CATALOGUE, new Command.BeginSplit(0, 0x8000));
        placements.learn(pool.catalogue());
        pool.split(0, 0x8000);
        parent.members().addAll(List.of("a0", "b0", "c0"));
        parent.lead("a0");
        SplitCoordinator splitting = new SplitCoordinator(
                groups,
                placements,
                () -> GroupLoads.NONE,
                group -> group == 0 ? Optional.of(parent.at("a0")) : Optional.empty(),
                time);
        splitting.start();
        time.pass(patienceMillis);
        splitting.close();
        return pool.catalogue().placement().layout();
    }

    @Test
    void shouldFinishASplitThatOtherMembersBootstrapped() {
        assertThat(split()).isEqualTo(pool.layout());
    }

    @Test
    void shouldPrepareASplitUntilTheCopyIsComplete() {

        assertThat(split()).isEqualTo(pool.layout());
        assertThat(preparations).isGreaterThanOrEqualTo(steps);
    }

    @Test
    void shouldSplitEvenIfTheCopyNeverCatchesUp() {
        steps = Integer.MAX_VALUE;
        patienceMillis += 5_000;

        assertThat(split()).isEqualTo(pool.layout());
    }

    @Test
    void shouldNameTheCurrentVoters() {
        split();

        assertThat(tries.getFirst()).containsExactly("a0", "b0", "c0");
        assertThat(tries.getLast()).containsExactly("a0", "b0", "c0 without data");
    }
}
