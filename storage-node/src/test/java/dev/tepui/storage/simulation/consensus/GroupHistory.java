package dev.tepui.storage.simulation.consensus;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.simulation.kernel.Links;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The one log of a group, of which every replica has a prefix. It also decides who leads. */
final class GroupHistory {
    /** {@code command} is empty for the engine's own entries, and {@code members} applies from this entry on. */
    record Entry(long term, byte[] command, Members members) {}

    final SortedMap<String, SimulatedReplica> running = new TreeMap<>();
    long term = Consensus.Bootstrap.TERM;
    long committed;

    private final long start;
    private final Members initial;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, ReplicaLog> logs = new TreeMap<>();

    GroupHistory(long start, Members initial) {
        this.start = start;
        this.initial = initial;
        committed = start;
    }

    ReplicaLog newLog(String address, int identity, Members known, long from) {
        ReplicaLog before = logs.get(address);
        if (before != null && before.last > start && membersAt(committed).hasVoter(address, identity)) {
            throw new AssertionError(address + " is about to vote again after it has lost its log");
        }
        logs.put(address, new ReplicaLog(identity, known, from));
        return logs.get(address);
    }

    long last() {
        return start + entries.size();
    }

    Entry at(long index) {
        return entries.get((int) (index - start - 1));
    }

    /** Replaces a command with an empty entry. */
    void erase(long index) {
        entries.set(
                (int) (index - start - 1),
                new Entry(at(index).term(), new byte[0], at(index).members()));
    }

    Members membersAt(long index) {
        return index > start ? at(index).members() : initial;
    }

    Members membersKnownTo(ReplicaLog log) {
        return log.last > start ? at(log.last).members() : log.initial;
    }

    long append(byte[] command, Members members) {
        entries.add(new Entry(term, command, members));
        return last();
    }

    /** Whether a majority can reach the candidate, has no leader, and has no entry that the candidate lacks. */
    boolean wouldElect(SimulatedReplica candidate, Links links) {
        Members members = membersKnownTo(candidate.log);
        return members.hasVoter(candidate.address, candidate.log.identity)
                && candidate.log.last >= committed
                && members.isMajority(address -> {
                    SimulatedReplica voter = running.get(address);
                    return voter != null
                            && members.hasVoter(address, voter.log.identity)
                            && links.connects(candidate.process, voter.process)
                            && !voter.hasRecentLeader()
                            && voter.log.last <= candidate.log.last;
                });
    }

    /** Begins the next term, in which the entries that its leader lacks are gone. */
    long beginTerm(SimulatedReplica leader) {
        long kept = leader.log.last;
        if (kept < last()) {
            leader.process.loop().reach(Situation.UNCOMMITTED_ENTRIES_DROPPED);
        }
        entries.subList((int) (kept - start), entries.size()).clear();
        logs.values().forEach(log -> log.last = Math.min(log.last, kept));
        return ++term;
    }
}
