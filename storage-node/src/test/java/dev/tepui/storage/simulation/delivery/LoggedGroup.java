package dev.tepui.storage.simulation.delivery;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.RecoveryPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** A simulated group log with two replicas: one that has applied all of it, and one that lags. */
public final class LoggedGroup {
    private final Shard shard;
    private final RandomGenerator random;
    private final List<StateMachine.Entry> log = new ArrayList<>();

    /** The index of the entry before the log's first one. */
    private long begin;

    private final GroupStateMachine behind;
    private MemoryStore store;
    private GroupStateMachine leader;

    LoggedGroup(Shard shard, RandomGenerator random) {
        this(shard, random, new MemoryStore());
    }

    private LoggedGroup(Shard shard, RandomGenerator random, MemoryStore store) {
        this.shard = shard;
        this.random = random;
        this.store = store;
        this.behind = new GroupStateMachine(shard, store.crashed());
        this.begin = behind.applied().index();
        this.leader = new GroupStateMachine(shard, store);
    }

    /** Returns the group that a split of this one creates, with this group's current state. */
    LoggedGroup child(Shard of) {
        leader.flush();
        return new LoggedGroup(of, random, store.crashed());
    }

    /** Wraps a command in a request as a client would now. */
    public Request request(Command command, long atMillis) {
        return new Request(new UUID(random.nextLong(), random.nextLong()), last(), atMillis, null, command);
    }

    /** Appends and applies a request, which may be a duplicate. */
    public Reply apply(Request request) {
        log.add(new StateMachine.Entry(last() + 1, 1, CommandCodec.encode(request)));
        Reply reply =
                CommandCodec.decodeReply(leader.apply(List.of(log.getLast())).getFirst());
        if (random.nextInt(8) == 0) {
            leader.flush();
        }
        int lag = random.nextInt(30);
        while (behind.applied().index() < last() - lag) {
            behind.apply(List.of(after(behind.applied().index())));
        }
        return reply;
    }

    private long last() {
        return begin + log.size();
    }

    private StateMachine.Entry after(long index) {
        return log.get((int) (index - begin));
    }

    /** A forced recovery continues from the replica that has applied everything. */
    public void beginEpoch(RecoveryPlan plan) {
        catchUp();
        behind.beginEpoch(plan);
        begin = leader.beginEpoch(plan).index();
        log.clear();
    }

    /** Discards unflushed state and replays the log from there. */
    public void crash() {
        store = store.crashed();
        leader = new GroupStateMachine(shard, store);
        for (long index = leader.applied().index(); index < last(); index++) {
            leader.apply(List.of(after(index)));
        }
    }

    /** Installs a snapshot on the lagging replica, using a new directory under {@code parent}. */
    public void sendSnapshot(Path parent) {
        try {
            Path directory = Files.createTempDirectory(parent, "snapshot");
            WholeExport.write(leader, directory);
            behind.importFrom(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns both replicas, the up-to-date one first. */
    public List<GroupStateMachine> replicas() {
        return List.of(leader, behind);
    }

    /** Catches the lagging replica up; it stays current until the next entry. */
    public void catchUp() {
        while (behind.applied().index() < last()) {
            behind.apply(List.of(after(behind.applied().index())));
        }
    }

    /** Reads from the up-to-date replica. */
    public ReadReply respond(Read read) {
        return leader.respond(read);
    }

    /** Reads from the lagging replica. */
    ReadReply respondLate(Read read) {
        return behind.respond(read);
    }

    /** The replica that has applied everything. */
    public GroupStateMachine leader() {
        return leader;
    }

    public MemoryStore store() {
        return store;
    }
}
