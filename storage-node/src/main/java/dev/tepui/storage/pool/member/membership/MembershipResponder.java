package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.MemberMessage.Request;
import dev.tepui.storage.pool.member.membership.MemberMessage.Response;
import dev.tepui.storage.pool.member.membership.MemberMessage.Status;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles membership requests from other members. Non-blocking; never fails. */
final class MembershipResponder {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipResponder.class);

    private final Supplier<Placement> placements;
    private final NodeDirectory directory;
    private final Consensus consensus;
    private final BooleanSupplier ready;

    MembershipResponder(
            Supplier<Placement> placements, NodeDirectory directory, Consensus consensus, BooleanSupplier ready) {
        this.placements = placements;
        this.directory = directory;
        this.consensus = consensus;
        this.ready = ready;
    }

    CompletionStage<byte[]> handle(byte[] message) {
        Request request;
        try {
            request = Request.decode(message);
        } catch (IllegalArgumentException garbage) {
            return failed(garbage.getMessage());
        }
        NodeRecord me = directory.node();
        if (!request.pool().equals(me.pool())) {
            return failed("the recipient belongs to pool '" + me.pool() + "'");
        }
        if (request.kind() == MessageKind.WHO) {
            return respond(new Response(
                    Status.OK,
                    me.node(),
                    me.formed() ? me.poolId() : "",
                    me.formed(),
                    started(),
                    ready.getAsBoolean() && !consensus.avoidsLeadership()));
        }
        return Objects.equals(request.poolId(), me.poolId()) ? change(request) : failed("the pool IDs differ");
    }

    private boolean started() {
        return consensus.replicas().stream()
                .map(Replica::status)
                .anyMatch(status -> status.committedIndex() > 0 || status.leader() != null);
    }

    /**
     * Handles a configuration change. Only the group's leader can make one, and only for a member that may hold the
     * group.
     */
    private CompletionStage<byte[]> change(Request request) {
        Placement placement = placements.get();
        int group = request.group();
        boolean exists =
                group >= Replica.CATALOGUE && group < placement.places().size();
        if (!exists) {
            return failed("there is no group " + group);
        }
        Optional<Replica> replica = consensus.replica(group);
        if (replica.isEmpty() || !replica.get().isLeader()) {
            return respond(Response.of(
                    Status.NOT_LEADER, replica.flatMap(Replica::leader).orElse("")));
        }
        if (request.kind() == MessageKind.RELEASE) {
            return release(replica.get(), request.address());
        }
        Optional<Member> holder = placement.holders(group).stream()
                .filter(member -> member.address().equals(request.address()) && !placement.excludes(member))
                .findFirst();
        if (holder.isEmpty()) {
            return failed(request.address() + " is not a voter of " + Replica.nameOf(group));
        }
        return request.kind() == MessageKind.REMOVE
                ? remove(replica.get(), request.address())
                : add(replica.get(), request.address(), !placement.isSettledOn(holder.get(), group));
    }

    private static CompletionStage<byte[]> release(Replica leader, String address) {
        return done(leader.voters()
                .thenAccept(voters -> require(!voters.contains(address), "the member is still a voter")));
    }

    private static CompletionStage<byte[]> remove(Replica leader, String address) {
        LOG.info("membership change requested group={} kind=remove member={}", leader.group(), address);
        return done(leader.removeMember(address));
    }

    /**
     * The leader of a moving group adds the new members itself, one at a time, so it only reports here whether this one
     * has been added. Any replica at that address is the requester's, because the requester had itself removed before
     * it started.
     */
    private static CompletionStage<byte[]> add(Replica leader, String address, boolean moving) {
        if (moving) {
            return done(leader.readBarrier()
                    .thenAccept(confirmed ->
                            require(leader.status().peers().contains(address), "the member has not been added yet")));
        }
        LOG.info("membership change requested group={} kind=add member={}", leader.group(), address);
        return done(leader.addMember(address));
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    private static CompletionStage<byte[]> done(CompletionStage<Void> change) {
        return change.handle((ignored, failure) -> failure == null
                ? Response.of(Status.OK, "").encode()
                : Response.of(Status.FAILED, FailureText.of(failure)).encode());
    }

    private static CompletionStage<byte[]> failed(String why) {
        return respond(Response.of(Status.FAILED, why));
    }

    private static CompletionStage<byte[]> respond(Response response) {
        return CompletableFuture.completedFuture(response.encode());
    }
}
