package dev.tepui.storage.simulation.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.simulation.kernel.Links;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** The replication groups of one pool, and the logs on its members' disks. */
public final class SimulatedGroups {
    final Links links;
    final Map<String, SimulatedConsensus> members = new TreeMap<>();

    final Map<String, Integer> olderVersions = new HashMap<>();
    private final Path directory;
    private final Map<Integer, GroupHistory> histories = new TreeMap<>();
    private final Map<String, Map<Integer, ReplicaLog>> disks = new TreeMap<>();
    Consumer<byte[]> proposals = command -> {};
    BiConsumer<String, byte[]> requests = (receiver, request) -> {};
    private int directories;
    private int identities = Members.INITIAL;

    /** Snapshots are written below {@code directory}. */
    public SimulatedGroups(Links links, Path directory) {
        this.links = links;
        this.directory = directory;
    }

    /** Opens the engine of a member with the logs that its earlier processes have left. */
    public Consensus open(SimulatedProcess process, String address) {
        return open(process, address, CopySpace.UNLIMITED, group -> false);
    }

    /** The number of replicas that run on a member. */
    public int replicasOn(String address) {
        return members.get(address).replicas().size();
    }

    /** The same on a finite volume. */
    public Consensus open(SimulatedProcess process, String address, CopySpace space, IntPredicate isPurgePaused) {
        Map<Integer, ReplicaLog> disk = disks.computeIfAbsent(address, empty -> new TreeMap<>());
        members.put(address, new SimulatedConsensus(this, process, address, disk, space, isPurgePaused));
        return members.get(address);
    }

    /** Passes every later command that a leader receives to an observer. */
    public void observeProposals(Consumer<byte[]> observer) {
        proposals = observer;
    }

    /** Passes the receiver and the content of every later request between members to an observer. */
    public void observeRequests(BiConsumer<String, byte[]> observer) {
        requests = observer;
    }

    /** Makes a member report that this is the newest pool version that it supports. */
    public void reportVersion(String address, int poolVersion) {
        olderVersions.put(address, poolVersion);
    }

    /** Starts an election in every group that a member leads. */
    public void depose(String address) {
        histories.values().stream()
                .flatMap(history -> history.running.values().stream())
                .filter(replica -> replica.isLedBy(address))
                .forEach(replica -> replica.process.execute(replica::forgetLeader, 0));
    }

    /** Returns the current leader of a group. */
    public Replica leader(int group) {
        return history(group).running.values().stream()
                .filter(Replica::isLeader)
                .findFirst()
                .orElseThrow();
    }

    /** Whether every group in which a member votes has a majority of other voters with their logs. */
    public boolean survivesLossOf(String address) {
        return histories.entrySet().stream().allMatch(group -> {
            GroupHistory history = group.getValue();
            return Stream.of(history.membersAt(history.committed), history.membersAt(history.last()))
                    .filter(current -> current.voters().containsKey(address))
                    .allMatch(current -> current.isMajority(voter -> {
                        ReplicaLog log = disks.getOrDefault(voter, Map.of()).get(group.getKey());
                        return !voter.equals(address) && log != null && current.hasVoter(voter, log.identity);
                    }));
        });
    }

    /** Whether a member votes in any group. */
    public boolean isVoter(String address) {
        return histories.values().stream()
                .flatMap(history -> Stream.of(history.membersAt(history.committed), history.membersAt(history.last())))
                .anyMatch(current -> current.voters().containsKey(address));
    }

    /** Whether a member votes in a group. */
    public boolean isVoter(String address, int group) {
        return history(group).membersAt(history(group).committed).voters().containsKey(address);
    }

    /** Whether every member has purged entries of a group, so that its log cannot replace its store. */
    public boolean hasPurged(int group) {
        return disks.values().stream().allMatch(disk -> disk.get(group).purged > 0);
    }

    /** Deletes the logs of a member that is not running. */
    public void eraseDisk(String address) {
        disks.remove(address);
    }

    /**
     * Checks that the running replicas of each group have the same state, byte for byte.
     *
     * @return false if they cannot be compared now, because they have applied different entries
     */
    public boolean checkReplicas(int group) {
        GroupHistory history = history(group);
        Members current = history.membersAt(history.committed);
        List<SimulatedReplica> replicas = history.running.values().stream()
                .filter(replica -> current.hasVoter(replica.address, replica.log.identity)
                        || current.learners().contains(replica.address))
                .filter(replica -> replica.process.isAlive())
                .toList();
        if (replicas.stream()
                        .map(replica -> replica.machine.applied())
                        .distinct()
                        .count()
                != 1) {
            return false;
        }
        Map<Path, ByteBuffer> first = export(replicas.getFirst());
        for (SimulatedReplica replica : replicas) {
            assertThat(export(replica))
                    .as(
                            "the replicas of %s on %s and %s",
                            Replica.nameOf(group), replica.address, replicas.getFirst().address)
                    .isEqualTo(first);
        }
        return true;
    }

    /** Returns the size of a group's state. */
    public long snapshotBytes(int group) {
        return export(history(group).running.firstEntry().getValue()).values().stream()
                .mapToLong(ByteBuffer::remaining)
                .sum();
    }

    private Map<Path, ByteBuffer> export(SimulatedReplica replica) {
        Path exported = newDirectory();
        WholeExport.write(replica.machine, exported);
        Map<Path, ByteBuffer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(exported)) {
            for (Path file : files.toList()) {
                contents.put(file.getFileName(), ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }

    /** Returns the numbers of all groups, including the catalogue. */
    public List<Integer> numbers() {
        return List.copyOf(histories.keySet());
    }

    GroupHistory history(int group) {
        return histories.get(group);
    }

    /** Returns the history of a group, which begins after {@code start} if this is its first replica. */
    GroupHistory create(int group, long start, Members initial) {
        return histories.computeIfAbsent(group, absent -> new GroupHistory(start, initial));
    }

    int newIdentity() {
        return ++identities;
    }

    Path newDirectory() {
        try {
            return Files.createDirectories(directory.resolve("snapshot-" + directories++));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
