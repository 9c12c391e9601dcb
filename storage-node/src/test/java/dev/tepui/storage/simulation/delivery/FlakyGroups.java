package dev.tepui.storage.simulation.delivery;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * Simulates a pool's groups and catalogue as seen through the router. A write may be applied, dropped, applied late
 * after its caller has timed out, or submitted twice with the same ID. An eventually consistent read may be stale.
 */
public final class FlakyGroups implements Groups {
    private GroupLayout layout;
    private final VirtualTime time;
    private final RandomGenerator random;
    private final Faults faults;
    private final List<LoggedGroup> groups = new ArrayList<>();
    private final LoggedGroup catalogue;
    /** A member learns of splits late, but in the order of the catalogue. */
    private final Queue<GroupLayout.Split> unreported = new ArrayDeque<>();

    /** Creates empty groups. */
    public FlakyGroups(int count, VirtualTime time, RandomGenerator random, Faults faults) {
        layout = GroupLayout.of(count);
        this.time = time;
        this.random = random;
        this.faults = faults;
        catalogue = new LoggedGroup(Shard.CATALOGUE, random);
        for (int group = 0; group < count; group++) {
            groups.add(new LoggedGroup(Shard.of(layout, group), random));
        }
    }

    /**
     * Splits a group at a random hash after a short delay, and publishes the new layout after another delay.
     *
     * @return whether a split is possible now
     */
    public boolean split(int group) {
        if (catalogue.leader().catalogue().placement() == null) {
            MemberList alone = MemberList.parse("a/a", 8010);
            inCatalogue(new Command.PlacePool(alone, 1, layout.count()));
        }
        int width = layout.lastHash(group) - layout.firstHash(group);
        int firstHash = layout.firstHash(group) + 1 + random.nextInt(Math.max(1, width));
        boolean possible = inCatalogue(new Command.BeginSplit(group, firstHash)) instanceof Reply.Done;
        if (possible) {
            time.schedule(() -> splitAndReport(group, firstHash), random.nextInt(500));
        }
        return possible;
    }

    private void splitAndReport(int group, int firstHash) {
        GroupLayout.Split split = divide(group, firstHash);
        if (split == null) {
            time.schedule(() -> splitAndReport(group, firstHash), 50);
            return;
        }
        time.schedule(
                () -> {
                    inCatalogue(new Command.FinishSplit(split));
                    unreported.add(split);
                    time.schedule(() -> report(unreported.remove()), random.nextInt(300));
                },
                random.nextInt(500));
    }

    /** Splits a group immediately without publishing the layout. Returns null while it has prepared transactions. */
    public GroupLayout.Split divide(int group, int firstHash) {
        int child = groups.size();
        LoggedGroup parent = group(group);
        Command command = new Command.SplitGroup(child, firstHash, List.of("a"));
        if (!(parent.apply(parent.request(command, time.nowMillis())) instanceof Reply.SplitAt at)) {
            return null;
        }
        groups.add(parent.child(Shard.of(layout, child)));
        return new GroupLayout.Split(group, child, firstHash, at.index(), at.atMillis());
    }

    /** Publishes a split in the layout. */
    public void report(GroupLayout.Split split) {
        layout = layout.with(split);
    }

    private Reply inCatalogue(Command command) {
        return catalogue.apply(catalogue.request(command, time.nowMillis()));
    }

    /** Returns a data group or the catalogue for direct access. */
    public LoggedGroup group(int group) {
        return group == Replica.CATALOGUE ? catalogue : groups.get(group);
    }

    /** From now on requests may fail, be applied late or twice, or have an unknown outcome. */
    public void makeStormy() {
        faults.rejected = 0.05;
        faults.unknown = 0.08;
        faults.doubled = 0.1;
        faults.late = 0.3;
    }

    @Override
    public GroupLayout layout() {
        return layout;
    }

    @Override
    public CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
        CompletableFuture<GroupLayout> changed = new CompletableFuture<>();
        poll(seen, changed);
        return changed;
    }

    private void poll(GroupLayout seen, CompletableFuture<GroupLayout> changed) {
        if (layout.equals(seen)) {
            time.schedule(() -> poll(seen, changed), 10);
        } else {
            changed.complete(layout);
        }
    }

    @Override
    public long appliedIndex(int group) {
        return group(group).leader().applied().index();
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        LoggedGroup target = group(group);
        Request request = target.request(command, time.nowMillis());
        if (random.nextDouble() < faults.rejected) {
            time.schedule(() -> reply.completeExceptionally(new UnavailableException("refused")), random.nextInt(20));
            return reply;
        }
        if (random.nextDouble() < faults.unknown) {
            if (random.nextBoolean()) {
                time.schedule(() -> target.apply(request), random.nextInt(3_000));
            }
            time.schedule(() -> reply.completeExceptionally(new OutcomeUnknownException("lost")), random.nextInt(50));
            return reply;
        }
        time.schedule(
                () -> {
                    Reply first = target.apply(request);
                    if (random.nextDouble() < faults.doubled) {
                        time.schedule(() -> target.apply(request), random.nextInt(500));
                    }
                    time.schedule(() -> respond(reply, first, command), random.nextInt(10));
                },
                random.nextInt(10));
        return reply;
    }

    /** A single-item command is redirected to the group that owns the item. */
    private void respond(CompletableFuture<Reply> reply, Reply first, Command command) {
        if (first instanceof Reply.Moved(int owner) && command instanceof Command.OfItem) {
            write(owner, command).whenComplete((next, failure) -> {
                if (failure == null) {
                    reply.complete(next);
                } else {
                    reply.completeExceptionally(failure);
                }
            });
        } else {
            reply.complete(first);
        }
    }

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        CompletableFuture<ReadReply> reply = new CompletableFuture<>();
        boolean late = !consistent && random.nextDouble() < faults.late;
        if (random.nextDouble() < faults.rejected) {
            time.schedule(() -> reply.completeExceptionally(new UnavailableException("refused")), random.nextInt(20));
        } else {
            time.schedule(
                    () -> reply.complete(
                            late ? group(group).respondLate(read) : group(group).respond(read)),
                    random.nextInt(5));
        }
        return reply;
    }
}
