package dev.tepui.storage.simulation;

import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A fake replication group of several nodes, without real replication: one log, one leader and one shared state
 * machine.
 */
public final class FakeGroup {
    private final int group;
    private final VirtualTime time;
    private final RandomGenerator random;
    private final Faults faults;
    private final Function<byte[], byte[]> machine;
    private final List<String> members = new ArrayList<>();
    private final List<String> learners = new ArrayList<>();
    private String leader;
    private long index;
    private long applyingNanos;

    /** Creates a group. {@code machine} applies a command and returns the reply. */
    public FakeGroup(
            int group, VirtualTime time, RandomGenerator random, Faults faults, Function<byte[], byte[]> machine) {
        this.group = group;
        this.time = time;
        this.random = random;
        this.faults = faults;
        this.machine = machine;
    }

    /** The log's last index. */
    public long index() {
        return index;
    }

    /** Adds to the time that the group has spent applying entries. */
    public void applied(long nanos) {
        applyingNanos += nanos;
    }

    /** Returns the leader's address, or null. */
    public String leader() {
        return leader;
    }

    /** Sets the leader; null for none. */
    public void lead(String address) {
        leader = address;
    }

    /** The members' addresses; a live list. */
    public List<String> members() {
        return members;
    }

    /** The replica on a node. */
    public Replica at(String self) {
        return new FakeReplica(self);
    }

    private Replica.Applied applied(byte[] command) {
        byte[] reply = apply(command);
        return new Replica.Applied(index, reply, 0);
    }

    private byte[] apply(byte[] command) {
        index++;
        return machine.apply(command);
    }

    private final class FakeReplica implements Replica {
        private final String self;

        FakeReplica(String self) {
            this.self = self;
        }

        @Override
        public int group() {
            return group;
        }

        @Override
        public CompletionStage<Outcome> propose(byte[] command) {
            CompletableFuture<Outcome> outcome = new CompletableFuture<>();
            if (random.nextDouble() < faults.leaderMoves) {
                leader = random.nextInt(4) == 0 ? null : members.get(random.nextInt(members.size()));
                if (leader == null) {
                    time.schedule(() -> leader = members.get(0), 700);
                }
            }
            if (!isLeader() || random.nextDouble() < faults.rejected) {
                outcome.complete(new Rejected("not the leader"));
            } else if (random.nextDouble() < faults.unknown) {
                if (random.nextBoolean()) {
                    // The entry is applied after the proposer has received an unknown outcome.
                    time.schedule(() -> apply(command), random.nextInt(3_000));
                }
                time.schedule(() -> outcome.complete(new Unknown("leader lost")), 5);
            } else {
                time.schedule(() -> outcome.complete(applied(command)), 1 + random.nextInt(30));
            }
            return outcome;
        }

        @Override
        public CompletionStage<Void> readBarrier() {
            return isLeader()
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.failedFuture(new NotLeaderException(group));
        }

        @Override
        public Optional<String> leader() {
            return Optional.ofNullable(leader);
        }

        @Override
        public long applyingNanos() {
            return applyingNanos;
        }

        @Override
        public boolean isLeader() {
            return self.equals(leader) && members.contains(self);
        }

        @Override
        public boolean isLeaderWithAllVoters() {
            return isLeader();
        }

        @Override
        public Set<String> reachableVoters() {
            return Set.copyOf(members);
        }

        @Override
        public Status status() {
            String role = isLeader() ? "LEADER" : "FOLLOWER";
            return new Status(group, role, leader, 1, index, index, List.copyOf(members));
        }

        @Override
        public CompletionStage<Void> transferLeadership(String address) {
            leader = address != null
                    ? address
                    : members.stream().filter(m -> !m.equals(self)).findFirst().orElse(self);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<Void> removeMember(String address) {
            return change(() -> members.remove(address));
        }

        @Override
        public CompletionStage<Void> addMember(String address) {
            return change(() -> {
                if (!members.contains(address)) {
                    members.add(address);
                }
            });
        }

        @Override
        public CompletionStage<Set<String>> voters() {
            return readBarrier().thenApply(leads -> Set.copyOf(members));
        }

        @Override
        public CompletionStage<List<String>> identities() {
            return readBarrier().thenApply(leads -> List.copyOf(members));
        }

        @Override
        public void campaign(Creation creation) {
            // This fake does not know which members run, so its pool holds the first election of a new pool.
            if (leader == null && creation == Creation.SPLIT) {
                leader = self;
            }
        }

        @Override
        public List<String> learners() {
            return List.copyOf(learners);
        }

        @Override
        public CompletionStage<Void> setLearners(List<String> addresses) {
            return change(() -> {
                learners.clear();
                learners.addAll(addresses);
            });
        }

        private CompletionStage<Void> change(Runnable change) {
            if (!isLeader()) {
                return CompletableFuture.failedFuture(new NotLeaderException(group));
            }
            CompletableFuture<Void> done = new CompletableFuture<>();
            time.schedule(
                    () -> {
                        index++;
                        change.run();
                        done.complete(null);
                    },
                    50);
            return done;
        }
    }
}
