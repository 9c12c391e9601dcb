package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.background.maintenance.TransactionRecovery;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A model of a few groups with real state machines, in which {@link Exploration} chooses the fate and timing of every
 * message. Not thread-safe.
 */
final class ModelWorld {
    private static final int RECOVERY_MILLIS = 4_000;

    /** A node that sends transaction messages and can crash. */
    final class Actor implements Groups {
        private final String name;
        private boolean dead;

        private Actor(String name) {
            this.name = name;
        }

        @Override
        public GroupLayout layout() {
            return layout;
        }

        @Override
        public CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
            CompletableFuture<GroupLayout> known = new CompletableFuture<>();
            if (!layout.equals(seen)) {
                known.complete(layout);
            } else if (!dead) {
                waiting.add(known);
            }
            return known;
        }

        @Override
        public long appliedIndex(int group) {
            return machines.get(group).applied().index();
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            Request request = new Request(new UUID(7, messages.size()), appliedIndex(group), 1, null, command);
            Message message = new Message(this, group, request, null);
            if (!dead) {
                messages.add(message);
            }
            return message.reply;
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            Message message = new Message(this, group, null, read);
            if (consistent) {
                messages.add(message);
            } else {
                message.deliver(true);
            }
            return message.found;
        }
    }

    private enum Fate {
        /** In flight. */
        SENT,
        /** Its sender has timed out or crashed, but it may still arrive. */
        LATE,
        /** Delivered or lost. */
        OVER
    }

    private final class Message {
        private final Actor sender;
        private final int group;
        private final Request request;
        private final Read read;
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();
        private final CompletableFuture<ReadReply> found = new CompletableFuture<>();
        private Fate fate = Fate.SENT;
        private String outcome = "";

        private Message(Actor sender, int group, Request request, Read read) {
            this.sender = sender;
            this.group = group;
            this.request = request;
            this.read = read;
        }

        /** Delivers the message. The sender gets either the reply or only a failure. */
        private void deliver(boolean responded) {
            boolean expected = fate == Fate.SENT && !sender.dead;
            fate = Fate.OVER;
            GroupStateMachine machine = machines.get(group);
            if (read != null) {
                ReadReply response = machine.respond(read);
                outcome = response.toString();
                if (expected) {
                    found.complete(response);
                }
                return;
            }
            Reply response = apply(machine, request);
            if (expected && responded) {
                outcome = response.toString();
                reply.complete(response);
            } else if (expected) {
                outcome = "lost";
                reply.completeExceptionally(new Groups.OutcomeUnknownException("lost"));
            }
        }

        private void abort() {
            fate = Fate.LATE;
            outcome = "aborted";
            reply.completeExceptionally(new Groups.OutcomeUnknownException("aborted"));
        }

        private void reject() {
            fate = Fate.OVER;
            outcome = "rejected";
            reply.completeExceptionally(new Groups.UnavailableException("rejected"));
        }

        private String description() {
            return sender.name + " " + group + " " + fate + " " + outcome + " "
                    + (request == null ? read : request.command());
        }
    }

    /** The layout that all actors know. */
    private GroupLayout layout;

    /** The layout after a split that no actor knows of yet; otherwise null. */
    private GroupLayout next;

    /** The planned split; null if there is none or it is done. */
    private GroupLayout.Split planned;

    private int triesLeft;
    private final List<CompletableFuture<GroupLayout>> waiting = new ArrayList<>();
    private final List<MemoryStore> stores = new ArrayList<>();
    private final List<GroupStateMachine> machines = new ArrayList<>();
    private final List<Message> messages = new ArrayList<>();
    private final List<Actor> actors = new ArrayList<>();
    private final VirtualTime time = new VirtualTime();
    private final Actor recoverer = new Actor("recovery");
    private final TransactionRecovery recovery;
    private int recovering;
    private int faultsLeft;
    private int recoveriesLeft;

    /**
     * Creates a model.
     *
     * @param faults the maximum number of faults
     * @param recoveries how many times a leader may scan for unfinished transactions
     */
    ModelWorld(int groups, int faults, int recoveries) {
        faultsLeft = faults;
        recoveriesLeft = recoveries;
        layout = GroupLayout.of(groups);
        for (int group = 0; group < groups; group++) {
            MemoryStore store = new MemoryStore();
            stores.add(store);
            machines.add(new GroupStateMachine(Shard.of(layout, group), store));
        }
        recovery = new TransactionRecovery(recoverer, group -> group == recovering, time);
        recovery.start();
    }

    /** Plans a split that happens at any time, on the first or second try. */
    void plan(int parent, int firstHash) {
        planned = new GroupLayout.Split(parent, machines.size(), firstHash, 0, 0);
        triesLeft = 2;
    }

    private void split() {
        triesLeft--;
        int child = planned.child();
        Command split = new Command.SplitGroup(child, planned.firstHash(), List.of("a"));
        if (apply(planned.parent(), split) instanceof Reply.SplitAt(var index, var atMillis)) {
            MemoryStore store = stores.get(planned.parent());
            stores.add(store);
            machines.add(new GroupStateMachine(Shard.of(layout, child), store));
            next = layout.with(new GroupLayout.Split(planned.parent(), child, planned.firstHash(), index, atMillis));
            planned = null;
        }
    }

    private void report() {
        layout = next;
        next = null;
        List<CompletableFuture<GroupLayout>> reported = List.copyOf(waiting);
        waiting.clear();
        reported.forEach(one -> one.complete(layout));
    }

    /** Returns the clock, which advances while leaders run recovery. */
    VirtualTime time() {
        return time;
    }

    /** Adds an actor. */
    Actor actor(String name) {
        Actor actor = new Actor(name);
        actors.add(actor);
        return actor;
    }

    /** Applies a command immediately, without an actor. */
    Reply apply(int group, Command command) {
        GroupStateMachine machine = machines.get(group);
        long index = machine.applied().index();
        return apply(machine, new Request(new UUID(8, index), index, 1, null, command));
    }

    private static Reply apply(GroupStateMachine machine, Request request) {
        StateMachine.Entry entry =
                new StateMachine.Entry(machine.applied().index() + 1, 1, CommandCodec.encode(request));
        return CommandCodec.decodeReply(machine.apply(List.of(entry)).getFirst());
    }

    /** Reads the current item from whichever group owns it. */
    ReadReply respond(Read.GetItem read) {
        int group = layout.groupOf(read.key().hash());
        ReadReply reply = machines.get(group).respond(read);
        return reply instanceof ReadReply.Moved(int owner) ? machines.get(owner).respond(read) : reply;
    }

    /** Changes an item, once all actors know its group. */
    Reply apply(Command.OfItem command) {
        return apply(layout.groupOf(command.write().key().hash()), command);
    }

    /** Returns all possible next events; empty when all remaining ones may never happen. */
    List<Exploration.Event> events() {
        List<Exploration.Event> events = new ArrayList<>();
        for (Message message : messages) {
            String what = message.sender.name + " " + messages.indexOf(message) + " to " + message.group;
            if (message.fate == Fate.SENT) {
                events.add(new Exploration.Event("deliver " + what, () -> message.deliver(true)));
                if (faultsLeft > 0 && message.request != null) {
                    events.add(fault("lose the response to " + what, () -> message.deliver(false)));
                    events.add(fault("abort " + what, message::abort));
                    events.add(fault("reject " + what, message::reject));
                }
            } else if (message.fate == Fate.LATE) {
                events.add(new Exploration.Event("deliver late " + what, () -> message.deliver(false)));
            }
        }
        boolean isQuiet = messages.stream().noneMatch(message -> message.fate == Fate.SENT);
        if (isQuiet && !events.isEmpty()) {
            events.add(0, new Exploration.Event("lose all that is late", this::loseLate));
        }
        for (Actor actor : actors) {
            if (faultsLeft > 0 && !actor.dead && waits(actor)) {
                events.add(fault(actor.name + " dies", () -> die(actor)));
            }
        }
        for (int group = 0; group < machines.size() && recoveriesLeft > 0; group++) {
            int of = group;
            if (hasUnfinished(group)) {
                events.add(new Exploration.Event("recover in " + group, () -> recover(of)));
            }
        }
        if (planned != null && triesLeft > 0) {
            events.add(new Exploration.Event("divide " + planned.parent(), this::split));
        }
        if (next != null) {
            events.add(new Exploration.Event("report the new group", this::report));
        }
        return events;
    }

    private Exploration.Event fault(String name, Runnable what) {
        return new Exploration.Event(name, () -> {
            faultsLeft--;
            what.run();
        });
    }

    private boolean waits(Actor actor) {
        return messages.stream().anyMatch(message -> message.sender == actor && message.fate == Fate.SENT);
    }

    private void die(Actor actor) {
        actor.dead = true;
        messages.stream()
                .filter(message -> message.sender == actor && message.fate == Fate.SENT)
                .forEach(message -> message.fate = Fate.LATE);
    }

    private void loseLate() {
        messages.stream().filter(message -> message.fate == Fate.LATE).forEach(message -> message.fate = Fate.OVER);
    }

    private void recover(int group) {
        recoveriesLeft--;
        recovering = group;
        time.pass(RECOVERY_MILLIS);
    }

    /** Runs without further faults until no transaction is unfinished. */
    void settle(BooleanSupplier clientsHaveResults) {
        faultsLeft = 0;
        for (int round = 0; round < 4 && !(isIdle() && clientsHaveResults.getAsBoolean()); round++) {
            if (planned != null) {
                split();
            }
            if (next != null) {
                report();
            }
            for (int group = 0; group < machines.size(); group++) {
                deliverAll();
                recover(group);
            }
        }
        deliverAll();
    }

    /** Delivering messages may add new ones. */
    private boolean isIdle() {
        return planned == null
                && next == null
                && messages.stream().noneMatch(message -> message.fate == Fate.SENT)
                && !hasUnfinished();
    }

    private void deliverAll() {
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i).fate == Fate.SENT) {
                messages.get(i).deliver(true);
            }
        }
    }

    /** Returns whether any group has a prepared or decided transaction. */
    boolean hasUnfinished() {
        return IntStream.range(0, machines.size()).anyMatch(this::hasUnfinished);
    }

    private boolean hasUnfinished(int group) {
        ReadReply.TransactionsAre found =
                (ReadReply.TransactionsAre) machines.get(group).respond(new Read.GetTransactions(10));
        return !found.prepared().isEmpty() || !found.committed().isEmpty();
    }

    /** Two worlds with the same signature have the same future. */
    String signature() {
        StringBuilder signature = new StringBuilder();
        for (int group = 0; group < machines.size(); group++) {
            append(signature, Family.ITEMS, group);
            append(signature, Family.TRANSACTIONS, group);
        }
        messages.forEach(message -> signature.append(message.description()).append('\n'));
        actors.forEach(actor -> signature.append(actor.dead));
        signature.append(layout).append(next).append(planned).append(triesLeft);
        return signature.append(faultsLeft).append(' ').append(recoveriesLeft).toString();
    }

    private void append(StringBuilder signature, Family family, int group) {
        try (Cursor cursor = stores.get(group).scan(family, new byte[0], new byte[] {-1, -1, -1, -1, -1}, true)) {
            while (cursor.next()) {
                signature
                        .append(Arrays.toString(cursor.key()))
                        .append(Arrays.hashCode(cursor.value()))
                        .append('\n');
            }
        }
    }
}
