package dev.tepui.storage.simulation.consensus;

import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.task.OperationalException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The work of a leader in one term. It learns of a later term only from its successor or from a lack of responses, and
 * accepts proposals until then.
 */
final class LeaderTerm {
    private static final byte[] OWN_ENTRY = {};
    private static final int SYNC_MAX_MICROS = 2_000;
    private static final int SNAPSHOT_MAX_MILLIS = 3_000;
    private static final int CATCH_UP_MILLIS = 10_000;
    private static final int TRANSFER_MILLIS = 20;

    /** A member to which the log is sent. */
    private static final class Follower {
        private long matched;
        private long contactMillis = Long.MIN_VALUE;
        private long nextSnapshotMillis;
    }

    /** A replica that becomes a voter when it has caught up. */
    private record Joiner(String address, int identity, CompletableFuture<Void> caughtUp) {}

    private final SimulatedReplica self;
    private final SimulatedProcess process;
    private final GroupHistory history;
    private final long term;
    private final long beganMillis;
    private final long firstIndex;
    private final Map<String, Follower> followers = new TreeMap<>();
    private final SortedMap<Long, CompletableFuture<Replica.Outcome>> proposals = new TreeMap<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private Members members;
    private Joiner joiner;
    private long changeIndex;
    private long applied;
    private boolean isReplicationDue;
    private boolean isTransferring;

    LeaderTerm(SimulatedReplica self, long term) {
        this.self = self;
        this.term = term;
        process = self.process;
        history = self.history;
        beganMillis = process.nowMillis();
        members = history.membersAt(history.last());
        firstIndex = append(OWN_ENTRY);
    }

    boolean isEstablished() {
        return applied >= firstIndex;
    }

    private boolean isCurrent() {
        return history.term == term && !ended.isDone();
    }

    /** A leader without a majority keeps its callers waiting until it steps down. */
    CompletionStage<LeaderTerm> confirm() {
        return isCurrent()
                ? CompletableFuture.completedFuture(this)
                : ended.thenCompose(now -> CompletableFuture.failedFuture(new NotLeaderException(self.group())));
    }

    CompletionStage<Replica.Outcome> propose(byte[] command) {
        if (isTransferring) {
            return CompletableFuture.completedFuture(new Replica.Rejected("the leadership is being transferred"));
        }
        if (!isCurrent()) {
            process.loop().reach(Situation.PROPOSAL_TO_FORMER_LEADER);
            return ended.thenApply(now -> new Replica.Unknown("stepped down"));
        }
        return proposals.computeIfAbsent(append(command), index -> new CompletableFuture<>());
    }

    private long append(byte[] command) {
        self.log.last = history.append(command, members);
        if (!isReplicationDue) {
            isReplicationDue = true;
            process.execute(this::replicate, process.random().nextInt(SYNC_MAX_MICROS));
        }
        return self.log.last;
    }

    void tick() {
        boolean isNew = process.nowMillis() - beganMillis < SimulatedReplica.ELECTION_MILLIS;
        if (isNew || members.isMajority(this::hasResponded)) {
            replicate();
        } else {
            self.stepDown();
        }
    }

    private boolean hasResponded(String address) {
        return address.equals(self.address)
                || follower(address).contactMillis > process.nowMillis() - SimulatedReplica.ELECTION_MILLIS;
    }

    Set<String> reachableVoters() {
        return members.voters().keySet().stream().filter(this::hasResponded).collect(Collectors.toSet());
    }

    boolean reachesAllVoters() {
        return members.voters().keySet().stream().allMatch(this::hasResponded);
    }

    private Follower follower(String address) {
        return followers.computeIfAbsent(address, unknown -> new Follower());
    }

    private void replicate() {
        isReplicationDue = false;
        if (!isCurrent()) {
            return;
        }
        commit();
        for (SimulatedReplica replica : history.running.values()) {
            boolean isFollower = members.hasVoter(replica.address, replica.log.identity)
                    || members.learners().contains(replica.address)
                    || isJoiner(replica);
            if (isFollower && replica != self) {
                sendEntries(replica);
            }
        }
    }

    private boolean isJoiner(SimulatedReplica replica) {
        return joiner != null && joiner.address().equals(replica.address) && joiner.identity() == replica.log.identity;
    }

    private void sendEntries(SimulatedReplica to) {
        long purged = self.log.purged;
        long upTo = history.last();
        long committed = history.committed;
        self.groups.links.send(process, to.process, () -> {
            if (to.follow(self.address, term)) {
                boolean isAccepted = to.receive(purged, upTo, committed);
                self.groups.links.send(to.process, process, () -> onResponse(to, isAccepted, upTo));
            }
        });
    }

    private void onResponse(SimulatedReplica from, boolean isAccepted, long upTo) {
        if (!isCurrent() || history.running.get(from.address) != from) {
            return;
        }
        Follower follower = follower(from.address);
        follower.contactMillis = process.nowMillis();
        if (isAccepted) {
            follower.matched = Math.max(follower.matched, upTo);
            commit();
            if (isJoiner(from)) {
                joiner.caughtUp().complete(null);
            }
        } else if (process.nowMillis() >= follower.nextSnapshotMillis) {
            follower.nextSnapshotMillis = process.nowMillis() + SNAPSHOT_MAX_MILLIS;
            sendSnapshot(from);
        }
    }

    private void sendSnapshot(SimulatedReplica to) {
        if (!self.space.allowsMore()) {
            return;
        }
        Path directory = self.groups.newDirectory();
        long index;
        try {
            index = WholeExport.write(self.machine, directory).index();
        } catch (DamageException damaged) {
            process.loop().note("cannot export " + Replica.nameOf(self.group()) + ": " + damaged.getMessage());
            return;
        }
        Runnable arrival = () -> {
            if (to.follow(self.address, term)) {
                to.importSnapshot(directory, index);
            }
        };
        process.schedule(
                () -> self.groups.links.send(process, to.process, arrival),
                process.random().nextInt(SNAPSHOT_MAX_MILLIS));
    }

    private void commit() {
        for (long index = history.last(); index > history.committed && index >= firstIndex; index--) {
            long candidate = index;
            if (members.isMajority(voter -> voter.equals(self.address) || follower(voter).matched >= candidate)) {
                history.committed = index;
                self.commit(index);
                // Otherwise the followers learn it with the next entry or heartbeat.
                if (process.loop().chance(0.5)) {
                    process.execute(this::replicate, 0);
                }
            }
        }
    }

    void onApplied(List<StateMachine.Entry> entries, List<byte[]> replies, long upTo) {
        if (!isEstablished() && upTo >= firstIndex) {
            self.machine.lead(term);
        }
        applied = upTo;
        Map<Long, byte[]> byIndex = new HashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            byIndex.put(entries.get(i).index(), replies.get(i));
        }
        while (!proposals.isEmpty() && proposals.firstKey() <= upTo) {
            long index = proposals.firstKey();
            proposals.remove(index).complete(new Replica.Applied(index, byIndex.get(index), 0));
        }
        if (upTo >= changeIndex && !members.voters().containsKey(self.address) && !ended.isDone()) {
            self.stepDown();
        }
    }

    CompletionStage<Members> settledMembers() {
        return changeIndex > applied || joiner != null || isTransferring
                ? failed("a membership change is in progress")
                : CompletableFuture.completedFuture(members);
    }

    CompletionStage<Void> change(UnaryOperator<Members> change) {
        return settledMembers().thenCompose(before -> {
            members = change.apply(before);
            if (members.equals(before)) {
                return CompletableFuture.completedFuture(null);
            }
            followers
                    .keySet()
                    .removeIf(address -> before.voters().containsKey(address)
                            && !members.voters().containsKey(address));
            changeIndex = history.last() + 1;
            process.loop().note("changes " + Replica.nameOf(self.group()) + " to " + members);
            return propose(OWN_ENTRY)
                    .thenCompose(outcome -> outcome instanceof Replica.Applied
                            ? CompletableFuture.completedFuture(null)
                            : failed("the leader has stepped down"));
        });
    }

    CompletionStage<Void> add(String address) {
        SimulatedReplica added = history.running.get(address);
        if (added == null || !self.groups.links.connects(process, added.process)) {
            return failed(address + " has no reachable replica");
        }
        int identity = added.log.identity;
        return settledMembers().thenCompose(before -> {
            if (before.voters().containsKey(address)) {
                return before.hasVoter(address, identity)
                        ? CompletableFuture.completedFuture(null)
                        : failed(address + " has lost its data");
            }
            CompletableFuture<Void> caughtUp = new CompletableFuture<>();
            joiner = new Joiner(address, identity, caughtUp);
            followers.remove(address);
            process.after(CATCH_UP_MILLIS)
                    .acceptEither(
                            ended,
                            now -> caughtUp.completeExceptionally(
                                    new OperationalException(address + " has not caught up")));
            return caughtUp.whenComplete((now, failure) -> joiner = null).thenCompose(now -> {
                process.loop().reach(Situation.VOTER_REPLACED);
                return change(current -> current.with(address, identity));
            });
        });
    }

    CompletionStage<Void> transfer(String addressOrNull) {
        if (self.address.equals(addressOrNull)) {
            return CompletableFuture.completedFuture(null);
        }
        Optional<String> target = members.voters().keySet().stream()
                .filter(voter -> addressOrNull == null ? !voter.equals(self.address) : voter.equals(addressOrNull))
                .filter(this::hasResponded)
                .findFirst();
        if (target.isEmpty()) {
            return failed("no such voter has responded recently");
        }
        return settledMembers().thenCompose(settled -> {
            isTransferring = true;
            return process.after(TRANSFER_MILLIS)
                    .thenCompose(later -> finishTransfer(history.running.get(target.get())));
        });
    }

    private CompletionStage<Void> finishTransfer(SimulatedReplica successor) {
        isTransferring = false;
        if (!isCurrent()
                || successor == null
                || successor.log.last < history.last()
                || !self.groups.links.connects(process, successor.process)) {
            return failed("the successor has not taken over");
        }
        successor.beginToLead();
        self.follow(successor.address, history.term);
        return CompletableFuture.completedFuture(null);
    }

    void end() {
        ended.complete(null);
        List.copyOf(proposals.values()).forEach(proposal -> proposal.complete(new Replica.Unknown("stepped down")));
    }

    private static <T> CompletionStage<T> failed(String reason) {
        return CompletableFuture.failedFuture(new OperationalException(reason));
    }
}
