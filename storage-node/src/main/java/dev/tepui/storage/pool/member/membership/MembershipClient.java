package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.MemberMessage.Request;
import dev.tepui.storage.pool.member.membership.MemberMessage.Response;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Sends membership requests to other members. A member that does not respond is omitted from the result, or yields a
 * FAILED response.
 */
final class MembershipClient {
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(1);

    private final Supplier<Placement> placements;
    private final Member self;
    private final NodeDirectory directory;
    private final Consensus consensus;

    MembershipClient(Supplier<Placement> placements, Member self, NodeDirectory directory, Consensus consensus) {
        this.placements = placements;
        this.self = self;
        this.directory = directory;
        this.consensus = consensus;
    }

    /** Requests the identity of all other members. Completes within about a second and never fails. */
    CompletionStage<Map<Member, Response>> identifyAll() {
        Map<Member, CompletableFuture<Response>> calls = new LinkedHashMap<>();
        for (Member member : placements.get().allMembers()) {
            if (!member.equals(self)) {
                calls.put(member, identify(member.address()).toCompletableFuture());
            }
        }
        return CompletableFuture.allOf(calls.values().toArray(CompletableFuture[]::new))
                .thenApply(ignored -> {
                    Map<Member, Response> responses = new LinkedHashMap<>();
                    calls.forEach((member, call) -> responses.put(member, call.join()));
                    responses.values().removeIf(response -> response.status() != MemberMessage.Status.OK);
                    return responses;
                });
    }

    /** Requests the identity of one member. Never fails. */
    CompletionStage<Response> identify(String address) {
        return send(address, MessageKind.WHO, 0, ASK_TIMEOUT);
    }

    /** Asks a node to remove, add or release this node. Never fails. */
    CompletionStage<Response> change(String leader, MessageKind kind, int group, Duration timeout) {
        return send(leader, kind, group, timeout);
    }

    /** Returns the other members that may hold a group: all of them while its placement is unknown. */
    List<String> otherHolders(int group) {
        Placement placement = placements.get();
        List<Member> holders = placement.knows(group) ? placement.holders(group) : placement.allMembers();
        return holders.stream()
                .filter(member -> !member.equals(self))
                .map(Member::address)
                .toList();
    }

    private CompletionStage<Response> send(String address, MessageKind kind, int group, Duration timeout) {
        NodeRecord me = directory.node();
        Request request = new Request(kind, group, me.pool(), directory.poolId(), self.address());
        return consensus
                .messenger()
                .send(address, request.encode(), timeout)
                .thenApply(Response::decode)
                .exceptionally(
                        failure -> Response.of(MemberMessage.Status.FAILED, address + ": " + FailureText.of(failure)));
    }
}
