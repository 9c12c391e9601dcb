package dev.tepui.storage.simulation.replicas;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** A randomly generated group log, with the expected reply for each entry. */
final class GroupLog {
    private final RandomGenerator random;
    private final Model model;
    private final List<StateMachine.Entry> entries = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();

    /** The group's hash range from each log index on. */
    private final NavigableMap<Long, Shard> owned = new TreeMap<>();

    private RandomWrites writes;

    /** The writes of clients that do not know of the split yet. */
    private RandomWrites writesBefore;

    private long index;
    private long term = 1;

    GroupLog(Shard shard, RandomGenerator random, int length) {
        this(shard, random, new Model(shard), 0);
        extend(length);
    }

    private GroupLog(Shard shard, RandomGenerator random, Model model, long begin) {
        this.random = random;
        this.model = model;
        this.index = begin;
        this.writes = new RandomWrites(shard, random);
        this.writesBefore = writes;
        owned.put(begin, shard);
    }

    /** Appends random entries. */
    void extend(int length) {
        for (int i = 0; i < length; i++) {
            next();
            add(
                    !requests.isEmpty() && random.nextInt(5) == 0
                            ? repeated(requests.get(Math.max(0, requests.size() - 1 - random.nextInt(80))))
                            : fresh());
        }
    }

    /** Splits the group and returns the new group's log, which starts there; null if one half would be empty. */
    GroupLog split(int child, int firstHash) {
        Shard whole = shard();
        Shard lower = new Shard(whole.group(), whole.firstHash(), firstHash - 1);
        Shard upper = new Shard(child, firstHash, whole.lastHash());
        if (!RandomWrites.hasKeys(lower) || !RandomWrites.hasKeys(upper)) {
            return null;
        }
        while (true) {
            next();
            Model other = model.split(upper, index);
            Request request = new Request(
                    id(), base(), index * 10, null, new Command.SplitGroup(child, firstHash, List.of("voter")));
            Reply reply = other == null
                    ? new Reply.Rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "transactions are in progress")
                    : new Reply.SplitAt(index, index * 10);
            entries.add(new StateMachine.Entry(index, term, CommandCodec.encode(request)));
            replies.add(reply);
            if (other != null) {
                owned.put(index, lower);
                writesBefore = writes;
                writes = new RandomWrites(lower, random);
                GroupLog log = new GroupLog(upper, random, other, index);
                // Clients and nodes retry at the new group the requests that they sent to its parent.
                requests.stream()
                        .filter(earlier -> Model.hashes(earlier.command()).stream()
                                .allMatch(hash -> hash >= firstHash && hash <= upper.lastHash()))
                        .forEach(log.requests::add);
                return log;
            }
            extend(random.nextInt(4));
            for (UUID transaction : List.copyOf(model.transactions().prepared())) {
                next();
                add(new Request(
                        id(),
                        base(),
                        index * 10,
                        null,
                        new Command.FinishTransaction(transaction, random.nextBoolean())));
            }
        }
    }

    /** Leaves gaps as the engine's own entries do, some large enough for epochs to pass. */
    private void next() {
        index += 1 + (random.nextInt(10) == 0 ? random.nextInt(4_000) : 0);
        term += random.nextInt(50) == 0 ? 1 : 0;
    }

    private void add(Request request) {
        requests.add(request);
        entries.add(new StateMachine.Entry(index, term, CommandCodec.encode(request)));
        replies.add(model.apply(request, index));
    }

    /** Returns the group's final hash range. */
    Shard shard() {
        return owned.lastEntry().getValue();
    }

    /** Returns the group's hash range after it has applied an entry. */
    Shard shardAt(long applied) {
        return owned.floorEntry(applied).getValue();
    }

    /** Returns whether the group has split or was created by a split. */
    boolean isSplit() {
        return owned.size() > 1 || owned.firstKey() > 0;
    }

    /** Returns the hash range that a node assumes before it has the group's state. */
    Shard shardOfNode() {
        Shard first = owned.firstEntry().getValue();
        return owned.firstKey() == 0 ? first : new Shard(first.group(), 0, -1);
    }

    Model model() {
        return model;
    }

    long lastIndex() {
        return entries.isEmpty() ? owned.firstKey() : entries.getLast().index();
    }

    /** Returns up to {@code count} entries after {@code index}, preceded by a few that a restarted engine replays. */
    List<StateMachine.Entry> after(long index, int replays, int count) {
        int first = position(index);
        return entries.subList(Math.max(0, first - replays), Math.min(entries.size(), first + count));
    }

    Reply reply(long index) {
        return replies.get(position(index - 1));
    }

    private int position(long index) {
        int position = 0;
        while (position < entries.size() && entries.get(position).index() <= index) {
            position++;
        }
        return position;
    }

    /** Returns a retry by the node, or by the client if there is one. Some clients do not number their attempts. */
    private Request repeated(Request request) {
        if (request.attempt() == null || random.nextBoolean()) {
            return request;
        }
        Attempt again = new Attempt(request.attempt().request(), 1 + random.nextInt(3));
        return new Request(id(), base(), index * 10, again, inOtherCompany(request.command()));
    }

    /** A split between two attempts may send some of a batch's items to other groups. */
    private Command inOtherCompany(Command command) {
        return command instanceof Command.WriteItems(var writes) && random.nextBoolean()
                ? new Command.WriteItems(writes.subList(random.nextInt(writes.size()), writes.size()))
                : command;
    }

    private Request fresh() {
        Attempt attempt = random.nextBoolean() ? new Attempt(id(), 1) : null;
        boolean isLate = writesBefore != writes && random.nextInt(10) == 0;
        return new Request(id(), base(), index * 10, attempt, (isLate ? writesBefore : writes).next(index));
    }

    private UUID id() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private long base() {
        return Math.max(0, index - 1 - (random.nextInt(20) == 0 ? random.nextInt(50_000) : random.nextInt(100)));
    }
}
