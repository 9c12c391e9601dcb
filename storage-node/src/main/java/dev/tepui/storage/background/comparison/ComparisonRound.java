package dev.tepui.storage.background.comparison;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.ComparedReplica;
import dev.tepui.storage.group.statemachine.HeldSnapshot;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.comparison.ComparisonSchedule;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.comparison.Difference;
import dev.tepui.storage.model.comparison.RangeDigest;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.comparison.VoterDigests;
import dev.tepui.storage.model.encoding.ComparisonCodec;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the next ranges of one group at one log index, and records the progress. A round is short, because its
 * snapshots keep deleted data on disk. It runs on the group's leader, and blocks.
 */
final class ComparisonRound {
    private static final Logger LOG = LoggerFactory.getLogger(ComparisonRound.class);

    /** About 64 MiB. */
    private static final int RANGES_MAX = 32;

    private static final long DURATION_MILLIS = 10_000;

    /** A digest waits for the voter's background budget. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The pauses while a voter has not applied the entry yet. They double, and add up to 2.5 s. */
    private static final long FIRST_PAUSE_MILLIS = 10;

    private static final long LAST_PAUSE_MILLIS = 1_280;

    /** The comparison must wait. The message is a sentence for the pool's status. */
    static final class PostponedException extends OperationalException {
        PostponedException(String message) {
            super(message);
        }
    }

    private final PoolMember pool;
    private final Scheduler scheduler;
    private final Messenger.Handler ownVoter;
    private final Replica leader;
    private final int group;
    private final List<String> voters;

    ComparisonRound(PoolMember pool, Scheduler scheduler, Messenger.Handler ownVoter, Replica leader) {
        this.pool = pool;
        this.scheduler = scheduler;
        this.ownVoter = ownVoter;
        this.leader = leader;
        group = leader.group();
        voters = pool.placements().get().voters(group).stream()
                .map(MemberList.Member::address)
                .toList();
    }

    /** Throws {@link PostponedException} unless every voter takes part. */
    void run(ComparedReplica own, ComparisonSchedule schedule) throws InterruptedException {
        long term = leader.leaderTerm();
        List<String> identities = identities();
        long nowMillis = pool.clock().timestampMillis();
        write(new Command.HoldSnapshot(), term);
        HeldSnapshot snapshot = own.snapshot().orElseThrow(ComparisonRound::leaderChanged);
        ComparisonState state = schedule.resume(own.state(), identities, nowMillis);
        long deadlineMillis = scheduler.nowMillis() + DURATION_MILLIS;
        int ranges = 0;
        do {
            state = compareRange(state, snapshot.index());
        } while (!state.pass().isOver() && ++ranges < RANGES_MAX && scheduler.nowMillis() < deadlineMillis);
        if (state.pass().isOver()) {
            // A diverged leader could no longer record the differing keys after the report.
            write(new Command.RecordComparison(state.afterPass()), term);
            report(state.pass(), snapshot.index());
        } else {
            double progress = snapshot.shareBefore(state.pass().next()).orElseThrow(ComparisonRound::leaderChanged);
            write(new Command.RecordComparison(state.withProgress(progress)), term);
        }
    }

    private List<String> identities() throws InterruptedException {
        if (pool.placements().get().isMoving(group)
                || !Set.copyOf(leader.status().peers()).equals(Set.copyOf(voters))) {
            throw new PostponedException("A replica is being moved or rebuilt.");
        }
        if (!leader.isLeaderWithAllVoters()) {
            throw new PostponedException("A voter is unreachable.");
        }
        List<String> identities = Stages.await(leader.identities());
        if (identities.size() != voters.size()) {
            throw new PostponedException("The voters have just changed.");
        }
        return identities;
    }

    private void write(Command.OfComparison command, long term) throws InterruptedException {
        if (leader.leaderTerm() != term) {
            throw leaderChanged();
        }
        Reply reply = Stages.await(pool.router().write(group, command));
        if (!(reply instanceof Reply.Done)) {
            throw new IllegalStateException("unexpected reply in a comparison: " + reply);
        }
    }

    private static PostponedException leaderChanged() {
        return new PostponedException("The leader has changed.");
    }

    private ComparisonState compareRange(ComparisonState state, long index) throws InterruptedException {
        StateKey from = state.pass().next();
        VoterDigests digests = digests(new ComparisonMessage.Digest(group, index, from, false));
        if (digests.areEqual() || state.roomForDifferences() == 0) {
            return state.afterRange(digests, List.of());
        }
        // A digest includes the key at which it ends, so that key may be the difference.
        List<Difference> found = new ArrayList<>();
        while (found.size() < state.roomForDifferences()
                && from.isBefore(StateKey.END)
                && !digests.agreedEnd().isBefore(from)) {
            VoterDigests records = digests(new ComparisonMessage.Digest(group, index, from, true));
            records.differences().limit(state.roomForDifferences()).forEach(found::add);
            from = records.commonEnd();
        }
        if (found.isEmpty()) {
            throw new IllegalStateException(
                    "the digests of " + digests.dissenters() + " differ, but a second read has found equal records");
        }
        LOG.warn(
                "replicas differ; GET /v1/differences lists the keys group={} index={} voters={} family={}",
                group,
                index,
                digests.dissenters(),
                found.getFirst().key().family());
        return state.afterRange(digests, found);
    }

    private VoterDigests digests(ComparisonMessage.Digest request) throws InterruptedException {
        Map<String, CompletionStage<RangeDigest>> responses = new TreeMap<>();
        voters.forEach(voter -> responses.put(voter, digest(voter, request, FIRST_PAUSE_MILLIS)));
        SortedMap<String, RangeDigest> digests = new TreeMap<>();
        for (String voter : voters) {
            digests.put(voter, Stages.await(responses.get(voter)));
        }
        return new VoterDigests(digests);
    }

    private CompletionStage<RangeDigest> digest(String voter, ComparisonMessage.Digest request, long pauseMillis) {
        return send(voter, request).thenCompose(response -> {
            if (response.length > 0) {
                return CompletableFuture.completedFuture(ComparisonCodec.decodeDigest(response));
            }
            if (pauseMillis > LAST_PAUSE_MILLIS) {
                throw new PostponedException("The voter " + voter + " is lagging or awaits a repair.");
            }
            return scheduler.after(pauseMillis).thenCompose(later -> digest(voter, request, 2 * pauseMillis));
        });
    }

    /** If a report is lost, the next pass finds the difference again. */
    private void report(ComparisonState.Pass pass, long index) throws InterruptedException {
        if (!pass.hasMajority()) {
            LOG.warn("replicas are not repaired because no majority of them is equal group={}", group);
        }
        for (String voter : pass.repairable()) {
            Stages.await(send(voter, new ComparisonMessage.Divergence(group, index)));
        }
    }

    private CompletionStage<byte[]> send(String voter, ComparisonMessage message) {
        if (voter.equals(pool.self().address())) {
            return ownVoter.handle(message.encode());
        }
        return pool.consensus()
                .messenger()
                .send(voter, message.encode(), TIMEOUT)
                .exceptionally(failure -> {
                    LOG.debug("a voter has not responded in a comparison group={} voter={}", group, voter, failure);
                    throw new PostponedException("The voter " + voter + " has not responded.");
                });
    }
}
