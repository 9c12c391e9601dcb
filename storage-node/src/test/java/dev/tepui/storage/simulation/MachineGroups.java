package dev.tepui.storage.simulation;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/** A synchronous {@link Groups} for tests, with one real state machine per group. Not thread-safe. */
public final class MachineGroups implements Groups {
    private final MemoryStore store = new MemoryStore();
    private final LongUnaryOperator clock;
    private GroupLayout layout;
    private long reads;
    private UnaryOperator<ReadReply> replies = reply -> reply;
    private final Map<Integer, GroupStateMachine> machines = new HashMap<>();

    /** Creates an empty pool whose time is the log index. */
    public MachineGroups(int count) {
        this(count, index -> index);
    }

    /** Creates an empty pool. {@code clock} returns the time of an entry in epoch milliseconds. */
    public MachineGroups(int count, LongUnaryOperator clock) {
        this.clock = clock;
        layout = GroupLayout.of(count);
        machines.put(Replica.CATALOGUE, new GroupStateMachine(Shard.CATALOGUE, store));
        for (int group = 0; group < count; group++) {
            machines.put(group, new GroupStateMachine(Shard.of(layout, group), store));
        }
    }

    /** Splits a group and updates the layout immediately. */
    public void split(int group, int firstHash) {
        int child = layout.count();
        Reply.SplitAt at = (Reply.SplitAt) apply(group, new Command.SplitGroup(child, firstHash, List.of()));
        machines.put(child, new GroupStateMachine(Shard.of(layout, child), store));
        layout = layout.with(new GroupLayout.Split(group, child, firstHash, at.index(), at.atMillis()));
    }

    /** The catalogue as it is now. */
    public Catalogue catalogue() {
        return machines.get(Replica.CATALOGUE).catalogue();
    }

    /** Applies a command. */
    public Reply apply(int group, Command command) {
        GroupStateMachine machine = machines.get(group);
        long index = machine.applied().index();
        byte[] request =
                CommandCodec.encode(new Request(UUID.randomUUID(), index, clock.applyAsLong(index + 1), null, command));
        StateMachine.Entry entry = new StateMachine.Entry(index + 1, 1, request);
        return CommandCodec.decodeReply(machine.apply(List.of(entry)).get(0));
    }

    /** Applies a command in all data groups. */
    public void applyToAll(Command command) {
        for (int group = 0; group < count(); group++) {
            apply(group, command);
        }
    }

    /** Passes the reply to every read through a function. */
    public void changeReplies(UnaryOperator<ReadReply> change) {
        replies = change;
    }

    /** Returns the number of reads so far. */
    public long reads() {
        return reads;
    }

    @Override
    public GroupLayout layout() {
        return layout;
    }

    @Override
    public long appliedIndex(int group) {
        return machines.get(group).applied().index();
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command) {
        return CompletableFuture.completedFuture(apply(group, command));
    }

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        reads++;
        return CompletableFuture.completedFuture(
                replies.apply(machines.get(group).respond(read)));
    }
}
