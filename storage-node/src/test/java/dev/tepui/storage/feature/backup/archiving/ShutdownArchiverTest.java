package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.backup.archiving.ShutdownArchiver.Outcome;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three members stop, and the test decides how far the leaders have archived. */
class ShutdownArchiverTest implements Messenger {
    private static final MemberList MEMBERS = MemberList.parse("a/a,b/b,c/c", 8010);

    private final VirtualTime time = new VirtualTime();
    private final ArchiveTaskFixture world = new ArchiveTaskFixture("pool", time, new MemoryObjectStore());
    private final UrgentArchiveLease urgency = new UrgentArchiveLease(time);
    private final Map<String, ShutdownArchiver> running = new HashMap<>();
    private Table table;
    private boolean isStaleCopy;

    @BeforeEach
    void start() {
        time.pass(10_000 - time.nowMillis());
        table = world.declare("orders", true);
        MEMBERS.members()
                .forEach(member -> running.put(
                        member.host(),
                        new ShutdownArchiver(
                                world.parts(),
                                new ShutdownArchiver.Peers(
                                        () -> Placement.initial(MEMBERS, ArchiveTaskFixture.GROUPS), member, this),
                                urgency,
                                () -> isStaleCopy)));
    }

    @Test
    void shouldNotDelayARollingRestart() {
        running.get("a").announceShutdown();

        assertThat(closeApi("a")).isCompletedWithValue(Outcome.NOT_NEEDED);
        assertThat(urgency.isActive()).isFalse();
    }

    @Test
    void shouldKeepQuorumUntilTheLastWriteOfTheSlowestMemberIsInTheStore() {
        running.values().forEach(ShutdownArchiver::announceShutdown);
        CompletableFuture<Outcome> a = closeApi("a");
        CompletableFuture<Outcome> b = closeApi("b");
        time.pass(8_000);
        archiveUpTo(18_000);
        time.pass(1_000);
        CompletableFuture<Outcome> c = closeApi("c");
        archiveUpTo(19_000);
        time.pass(1_000);
        assertThat(List.of(a, b, c)).noneMatch(CompletableFuture::isDone);
        assertThat(urgency.isActive()).isTrue();

        archiveUpTo(20_000);
        time.pass(1_000);

        assertThat(List.of(a, b, c)).allMatch(outcome -> outcome.getNow(null) == Outcome.ARCHIVED);
        time.pass(5_000);
        assertThat(urgency.isActive()).isFalse();
    }

    @Test
    void shouldExitWithinTheGracePeriodIfArchivingIsStalled() {
        running.values().forEach(ShutdownArchiver::announceShutdown);
        time.pass(15_000);
        List<CompletableFuture<Outcome>> all = List.of(closeApi("a"), closeApi("b"), closeApi("c"));

        time.pass(ShutdownArchiver.DEADLINE_MILLIS - 15_001);
        assertThat(all).noneMatch(CompletableFuture::isDone);
        time.pass(1);

        assertThat(all).allMatch(outcome -> outcome.getNow(null) == Outcome.INCOMPLETE);
    }

    @Test
    void shouldNotWaitForTheDeadlineWithoutQuorum() {
        running.keySet().retainAll(List.of("a"));
        running.get("a").announceShutdown();

        CompletableFuture<Outcome> a = closeApi("a");
        time.pass(4_000);

        assertThat(a).isCompletedWithValue(Outcome.INCOMPLETE);
    }

    @Test
    void shouldNotWaitInAPoolThatMustNotArchive() {
        isStaleCopy = true;
        running.values().forEach(ShutdownArchiver::announceShutdown);

        assertThat(closeApi("a")).isCompletedWithValue(Outcome.INCOMPLETE);
    }

    @Test
    void shouldReportTheRpoThatASuccessorWouldHave() {
        PoolStateWriter states = new PoolStateWriter(world.parts(60_000), urgency);
        assertThat(states.rpo()).isNull();
        states.run();
        assertThat(states.rpo()).isEqualTo(new VerifiedRpo(null, List.of("orders")));

        time.pass(10_000);
        world.copied(table, table.continuousBackups().archive(), 10_000, 15_000);
        states.run();
        assertThat(states.rpo()).isEqualTo(new VerifiedRpo(5L, List.of()));

        // The groups are further, but a successor would not know.
        time.pass(59_000);
        world.copied(table, table.continuousBackups().archive(), 10_000, 75_000);
        states.run();
        assertThat(states.rpo().seconds()).isEqualTo(64);

        time.pass(1_000);
        states.run();
        assertThat(states.rpo().seconds())
                .as("the worst case of the last interval")
                .isEqualTo(65);
        assertThat(world.parts().location().files().state().tables().getFirst().latestMillis())
                .isEqualTo(75_000);
    }

    private CompletableFuture<Outcome> closeApi(String member) {
        return running.get(member)
                .awaitArchived()
                .whenComplete((outcome, failure) -> running.remove(member))
                .toCompletableFuture();
    }

    private void archiveUpTo(long millis) {
        world.copied(table, table.continuousBackups().archive(), 10_000, millis);
        new PoolStateWriter(world.parts(), world.urgency).run();
    }

    @Override
    public void handle(Handler handler) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<byte[]> send(String address, byte[] request, Duration timeout) {
        ShutdownArchiver member = running.get(address.substring(0, 1));
        return member != null
                ? member.handle(request)
                : CompletableFuture.failedFuture(new NotSentException("connection refused"));
    }
}
