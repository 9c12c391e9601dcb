package dev.tepui.storage.pool.request.placement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests strongly consistent reads through a follower that is behind or ahead of its leader. */
class FollowerReadsTest {
    private static final MemberList MEMBERS = MemberList.parse("a/a0,b/b0,c/c0", 1);
    private static final int GROUP = 0;
    private static final ItemKey ITEM = new ItemKey(1, 0, bytes("item"));
    private static final ItemKey OTHER_ITEM = new ItemKey(1, 0, bytes("other"));

    private final VirtualTime time = new VirtualTime();
    private final Random random = new Random(1);
    private final FakeGroup group = new FakeGroup(GROUP, time, random, new Faults(), command -> command);
    private final FakeNetwork network = new FakeNetwork(time, random, new Faults());
    private final List<MessageKind> messages = new ArrayList<>();
    private final Member leader = new Member(0);
    private final Member follower = new Member(1);

    /** A replica whose reads return its address and the number of writes of the item that it has applied. */
    private final class Member implements LocalReplicas {
        private final String address;
        private final Router router;
        private final List<ItemKey> applied = new ArrayList<>();
        private Runnable beforeRead = () -> {};
        private Runnable afterReport = () -> {};

        Member(int position) {
            MemberList.Member self = MEMBERS.members().get(position);
            address = self.address();
            router = new SimulatedRouters(time, random, network)
                    .start(() -> new Placement(1, MEMBERS, 1, List.of(new Placement.Place(0, 0))), self, this);
            ForwardedRequests forwarded = new ForwardedRequests(router);
            network.at(address).handle(message -> {
                messages.add(MessageKind.of(message));
                return forwarded.handle(message);
            });
            group.members().add(address);
        }

        @Override
        public Optional<Replica> replica(int ofGroup) {
            return Optional.of(group.at(address));
        }

        @Override
        public long appliedIndex(int ofGroup) {
            return applied.size();
        }

        @Override
        public boolean serves(int ofGroup) {
            return true;
        }

        @Override
        public boolean mayMiss(int ofGroup, Read read, long known) {
            return false;
        }

        @Override
        public WrittenKeys writtenSince(int ofGroup, long index) {
            List<Long> written =
                    applied.stream().skip(index).map(WrittenKeys::fingerprint).toList();
            WrittenKeys report = new WrittenKeys(applied.size(), 0, 0, index <= applied.size(), List.of(), written);
            afterReport.run();
            return report;
        }

        @Override
        public ReadReply read(int ofGroup, Read read) {
            beforeRead.run();
            return version(Collections.frequency(applied, ITEM));
        }

        @Override
        public ReadReply readFromMemory(int ofGroup, Read.GetItem read) {
            return read(ofGroup, read);
        }

        ReadReply version(int writes) {
            return new ReadReply.ItemIs(bytes(address + " " + writes));
        }
    }

    private static Bytes bytes(String text) {
        return new Bytes(text.getBytes(UTF_8));
    }

    @BeforeEach
    void electLeader() {
        group.lead(leader.address);
    }

    private CompletableFuture<ReadReply> startRead() {
        return follower.router.read(GROUP, new Read.GetItem(ITEM), true).toCompletableFuture();
    }

    private ReadReply await(CompletableFuture<ReadReply> read) {
        time.runUntil(read::isDone, 100_000);
        return read.join();
    }

    @Test
    void shouldReadLocallyWhileOnlyOtherItemsAreBehind() {
        leader.applied.add(OTHER_ITEM);

        assertThat(await(startRead())).isEqualTo(follower.version(0));
        assertThat(messages).containsExactly(MessageKind.WRITTEN_KEYS);
    }

    @Test
    void shouldShareOneQueryAmongTheReadsThatWait() {
        List<CompletableFuture<ReadReply>> reads =
                Stream.generate(this::startRead).limit(50).toList();

        assertThat(reads).allSatisfy(read -> assertThat(await(read)).isEqualTo(follower.version(0)));
        assertThat(messages).hasSize(FollowerReads.QUERIES_IN_FLIGHT_MAX + 1);
    }

    @Test
    void shouldReturnAWriteThatOnlyTheLeaderHasApplied() {
        leader.applied.add(ITEM);

        assertThat(await(startRead())).isEqualTo(leader.version(1));
    }

    @Test
    void shouldNotJoinAQueryThatWasSentBeforeTheRead() {
        List<CompletableFuture<ReadReply>> later = new ArrayList<>();
        leader.afterReport = () -> {
            leader.afterReport = () -> {};
            leader.applied.add(ITEM);
            later.add(startRead());
        };

        await(startRead());

        assertThat(await(later.getFirst())).isEqualTo(leader.version(1));
    }

    @Test
    void shouldHideAWriteThatTheLeaderHasNotAppliedYet() {
        follower.applied.add(ITEM);

        assertThat(await(startRead())).isEqualTo(leader.version(0));
    }

    @Test
    void shouldHideAWriteThatTheFollowerAppliesDuringTheRead() {
        follower.beforeRead = () -> follower.applied.add(ITEM);

        assertThat(await(startRead())).isEqualTo(leader.version(0));
    }

    @Test
    void shouldNotReadAReplicaThatWasReplacedByAnOlderCopy() {
        leader.applied.add(ITEM);
        follower.applied.add(ITEM);
        leader.afterReport = follower.applied::clear;

        assertThat(await(startRead())).isEqualTo(leader.version(1));
    }

    @Test
    void shouldAskTheLeaderWhenTheLocalReadFails() {
        follower.beforeRead = () -> {
            throw new IllegalStateException("wrong checksum");
        };

        assertThat(await(startRead())).isEqualTo(leader.version(0));
    }

    @Test
    void shouldNotTrustADeposedLeader() {
        Member successor = new Member(2);
        CompletableFuture<ReadReply> read = startRead();
        successor.applied.add(ITEM);
        group.lead(successor.address);

        assertThat(await(read)).isEqualTo(successor.version(1));
    }

    @Test
    void shouldFailWithinTheDeadlineWithoutALeader() {
        network.stop(leader.address);
        long deadline = time.nowMillis() + RetryLimits.standard().deadlineMillis();
        CompletableFuture<ReadReply> read = startRead();

        time.runUntil(read::isDone, 100_000);

        assertThat(read.exceptionNow()).isInstanceOf(Groups.UnavailableException.class);
        assertThat(time.nowMillis()).isLessThanOrEqualTo(deadline);
    }
}
