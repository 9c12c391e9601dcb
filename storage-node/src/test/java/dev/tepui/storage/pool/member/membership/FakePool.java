package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.QuorumRecovery;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PreferredLeaders;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A test pool whose nodes have real data directories and groups with simulated replication. */
final class FakePool {
    static final int GROUPS = 4;

    final VirtualTime time = new VirtualTime();
    final Faults faults = new Faults();
    final FakeNetwork network;
    final MemberList members;
    Placement placement;
    final Map<Integer, FakeGroup> groups = new TreeMap<>();
    final Map<String, Node> nodes = new HashMap<>();
    private final Path root;

    /** Every replica start, in order: "c0 group 1 voters [a0:1, …] while member true". */
    final List<String> starts = new ArrayList<>();

    /** Replicas whose data was removed: "a0 group 1". */
    final List<String> forgotten = new ArrayList<>();

    FakePool(Path root, long seed) {
        this(root, seed, "a/a0,b/b0,c/c0");
    }

    FakePool(Path root, long seed, String list) {
        this.root = root;
        members = MemberList.parse(list, 1);
        placement = Placement.initial(members, GROUPS);
        Random random = new Random(seed);
        network = new FakeNetwork(time, random, faults);
        for (int group = Replica.CATALOGUE; group < GROUPS; group++) {
            groups.put(group, new FakeGroup(group, time, random, faults, command -> command));
        }
    }

    /** Hosts whose disk is full. Removals fail there too, because they write. */
    final Set<String> full = new HashSet<>();

    /** Replicas that fail to start: "a1 group 0". */
    final Set<String> broken = new HashSet<>();

    /** Groups whose log is damaged, by host. */
    final Map<String, Set<Integer>> lost = new HashMap<>();

    /** Runs after a replica has stopped. */
    Runnable afterStop = () -> {};

    /** Runs when a node opens its catalogue state, which contains the placement. */
    Runnable onCatalogue = () -> {};

    /** Stores nothing. */
    private record NoStates(Set<String> full, String host, Runnable onCatalogue) implements ReplicaStates {
        @Override
        public List<Consensus.Bootstrap> bootstraps() {
            return List.of();
        }

        @Override
        public void bootstrapped(int group) {}

        @Override
        public void flush() {}

        @Override
        public StateMachine open(int group) {
            if (group == Replica.CATALOGUE) {
                onCatalogue.run();
            }
            return new GroupStateMachine(new Shard(group, 0, 0), new MemoryStore());
        }

        @Override
        public void joined(int group) {}

        @Override
        public void close(int group) {}

        @Override
        public void remove(int group) {
            if (full.contains(host)) {
                throw new IllegalStateException("no space left on device");
            }
        }
    }

    /** A started node. */
    final class Node implements Consensus {
        final Member self;
        final NodeDirectory directory;
        final Membership membership;
        MessageDispatcher messages;
        final LeadershipBalancer leadership;
        final Map<Integer, Replica> replicas = new TreeMap<>();
        boolean ready = true;

        Node(Member self) {
            this.self = self;
            directory = NodeDirectory.open(root.resolve(self.host()), "default", self.host());
            Membership.Parts parts = new Membership.Parts(
                    () -> placement,
                    self,
                    directory,
                    this,
                    new NoStates(full, self.host(), () -> onCatalogue.run()),
                    time,
                    Runnable::run,
                    () -> ready);
            membership = new Membership(parts, new NoRepairs());
            leadership = new LeadershipBalancer(
                    parts.placement(),
                    parts.self(),
                    parts.consensus(),
                    parts.scheduler(),
                    parts.ready(),
                    membership::pollReadiness,
                    (where, group) -> Optional.of(PreferredLeaders.of(where, group)));
            messages = new MessageDispatcher();
            membership.registerHandlers(messages);
            network.at(self.address()).handle(messages);
            network.restart(self.address());
        }

        @Override
        public Replica start(GroupSpec spec) {
            assertThat(lost(Set.of())).doesNotContain(spec.group());
            if (broken.contains(self.host() + " group " + spec.group())) {
                throw new IllegalStateException("the log cannot be written");
            }
            FakeGroup group = groups.get(spec.group());
            starts.add(self.host() + " group " + spec.group() + " voters "
                    + spec.voters().size() + " member " + group.members().contains(self.address()));
            if (group.members().isEmpty()) {
                group.members().addAll(spec.voters());
            }
            replicas.put(spec.group(), group.at(self.address()));
            // Elects a leader as soon as a majority of the configured members is running.
            long running = nodes.values().stream()
                    .filter(n -> n.replicas.containsKey(spec.group()))
                    .count();
            if (group.leader() == null
                    && running * 2 > group.members().size()
                    && !group.members().isEmpty()) {
                time.schedule(() -> group.lead(self.address()), 100);
            }
            return replicas.get(spec.group());
        }

        @Override
        public boolean bootstrapReplica(Bootstrap bootstrap) {
            return false;
        }

        @Override
        public void stop(int group) {
            replicas.remove(group);
            afterStop.run();
        }

        @Override
        public Set<Integer> lost(Set<Integer> joined) {
            return Set.copyOf(lost.getOrDefault(self.host(), Set.of()));
        }

        @Override
        public void forget(int group) {
            lost.getOrDefault(self.host(), new HashSet<>()).remove(group);
            forgotten.add(self.host() + " group " + group);
        }

        @Override
        public Optional<Replica> replica(int group) {
            return Optional.ofNullable(replicas.get(group));
        }

        @Override
        public List<Replica> replicas() {
            return List.copyOf(replicas.values());
        }

        @Override
        public boolean canResume(int group, StateMachine state) {
            return true;
        }

        @Override
        public QuorumRecovery recovery() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Messenger messenger() {
            return network.at(self.address());
        }

        @Override
        public void close() {
            membership.close();
            leadership.close();
            directory.close();
            network.stop(self.address());
            nodes.remove(self.host());
            groups.values().forEach(group -> {
                if (self.address().equals(group.leader())) {
                    group.lead(nodes.values().stream()
                            .filter(n -> n.replicas.containsKey(Replica.CATALOGUE))
                            .findFirst()
                            .map(n -> n.self.address())
                            .orElse(null));
                }
            });
        }
    }

    Node start(String host) {
        Node node = new Node(members.byHost(host).orElseThrow());
        nodes.put(host, node);
        node.membership.start();
        return node;
    }

    void lose(String host) {
        try {
            DirectoryTrees.delete(root.resolve(host));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Creates the directories that the store and the log would have left on disk. */
    void fill(String host) throws IOException {
        Files.createDirectories(root.resolve(host).resolve("store"));
        Files.createDirectories(root.resolve(host).resolve("raft"));
    }

    void form(String poolId, String... hosts) {
        for (String host : hosts) {
            var formed = nodes.get(host).membership.form(poolId).toCompletableFuture();
            time.runUntil(formed::isDone, 1_000);
            formed.join();
        }
    }

    void awaitMembers(String... hosts) {
        for (String host : hosts) {
            time.runUntil(() -> nodes.get(host).membership.phase() == Membership.Phase.MEMBER, 100_000);
        }
    }

    /** Starts these nodes, bootstraps the pool, and gives every group a leader and data. */
    void startServing(String... hosts) throws IOException {
        for (String host : hosts) {
            start(host);
        }
        form("uid", hosts);
        awaitMembers(hosts);
        groups.values().forEach(group -> {
            if (group.leader() == null) {
                group.lead(group.members().getFirst());
            }
        });
        placement = placement.first();
        // Commit an entry in every group.
        groups.values().forEach(group -> group.at(group.leader()).addMember(group.leader()));
        time.pass(5_000);
        for (String host : hosts) {
            fill(host);
        }
    }
}
