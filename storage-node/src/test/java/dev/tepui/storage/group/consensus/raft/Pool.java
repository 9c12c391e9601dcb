package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.Consensus.GroupSpec;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.log.FailingLog;
import dev.tepui.storage.group.consensus.raft.transport.PoolIdentity;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.testing.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** A pool of members in this process, each on its own loopback address, with stores in memory. */
public final class Pool implements AutoCloseable {
    public static final PoolIdentity IDENTITY = new PoolIdentity("pool", () -> "pool-id");

    public static final Duration PATIENCE = Duration.ofSeconds(60);

    /** One member; fields are null while it is stopped. */
    public static final class Member {
        final int number;
        public final int port;
        public String address;
        private String ip;
        private String host;
        public MemoryStore store = new MemoryStore();
        public Path directory;
        PoolIdentity pool = IDENTITY;
        public RaftConsensus consensus;
        /** While set, this member's log writes fail, as on a full disk. */
        final AtomicBoolean logFailing = new AtomicBoolean();

        /** How long this member's machine has been suspended, as its clocks see it. */
        final AtomicLong sleptMillis = new AtomicLong();

        public final Map<Integer, RegisterMachine> machines = new HashMap<>();

        Member(int number, Path directory, int port) {
            this.number = number;
            this.directory = directory;
            this.port = port;
            useName("127.0.10." + (number + 1), "127.0.10." + (number + 1));
        }

        /** Sets the listen address and host name; call it before the start. */
        void useName(String newIp, String newHost) {
            ip = newIp;
            host = newHost;
            address = host + ":" + port;
        }

        public String ip() {
            return ip;
        }

        public Replica replica(int group) {
            return consensus.replica(group).orElseThrow();
        }
    }

    public final List<Member> members = new ArrayList<>();

    /** The addresses of the members that start as learners. */
    List<String> learners = List.of();

    private final int groups;
    private final long purgeEntries;

    public Pool(Path directory, int size, int groups, long purgeEntries) throws IOException {
        this.groups = groups;
        this.purgeEntries = purgeEntries;
        for (int i = 0; i < size; i++) {
            members.add(new Member(i, directory.resolve("member-" + i), Ports.allocate()));
        }
    }

    public List<String> addresses() {
        return members.stream().map(member -> member.address).toList();
    }

    public Pool startAll() {
        members.forEach(member -> start(member, addresses()));
        return this;
    }

    public void start(Member member, List<String> voters) {
        RaftSettings settings = new RaftSettings(
                member.directory, member.ip(), member.host, member.port, 500, 512, purgeEntries, 1L << 40, 100);
        member.consensus = new RaftConsensus(
                settings,
                member.pool,
                (store, group, options) -> new FailingLog(store, group, member.logFailing),
                () -> System.currentTimeMillis() + member.sleptMillis.get());
        member.machines.clear();
        for (int group = 0; group < groups; group++) {
            RegisterMachine machine = new RegisterMachine(member.store, group);
            member.machines.put(group, machine);
            member.consensus.start(new GroupSpec(group, voters, learners, machine));
        }
    }

    /** Kills a member as {@code kill -9} would; its store loses all unflushed data. */
    public void kill(Member member) {
        member.consensus.kill();
        member.consensus = null;
        member.store = member.store.crashed();
    }

    public void wipe(Member member) throws IOException {
        DirectoryTrees.delete(member.directory);
        member.store = new MemoryStore();
    }

    public List<Member> running() {
        return members.stream().filter(member -> member.consensus != null).toList();
    }

    public Member leader(int group) {
        return await().atMost(PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> leaders(group), leaders -> leaders.size() == 1)
                .getFirst();
    }

    public Member follower(int group) {
        Member leader = leader(group);
        return running().stream().filter(member -> member != leader).findFirst().orElseThrow();
    }

    private List<Member> leaders(int group) {
        return running().stream()
                .filter(member -> member.replica(group).isLeader())
                .toList();
    }

    static Replica.Outcome propose(Member member, int group, String command) {
        try {
            return member.replica(group)
                    .propose(command.getBytes(StandardCharsets.UTF_8))
                    .toCompletableFuture()
                    .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    /** Retries the proposal on the current leader until it is applied. */
    public void put(int group, String key, String value) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> propose(leader(group), group, key + "=" + value) instanceof Replica.Applied);
    }

    public void putMany(int group, int from, int to) {
        IntStream.range(from, to).forEach(i -> put(group, "k" + i, "v" + i));
    }

    public void awaitEqualContent(int group) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(running().stream()
                                .map(member -> member.machines.get(group).content())
                                .distinct())
                        .hasSize(1));
    }

    @Override
    public void close() {
        running().forEach(member -> member.consensus.close());
    }
}
