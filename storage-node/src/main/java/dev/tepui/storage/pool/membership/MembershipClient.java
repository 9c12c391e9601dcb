package dev.tepui.storage.pool.membership;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.membership.MemberMessage.Request;
import dev.tepui.storage.pool.membership.MemberMessage.Response;
import dev.tepui.storage.pool.message.MessageKind;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends membership requests to other members. A member that does not respond is omitted from the result, or yields a
 * FAILED response.
 */
final class MembershipClient {
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(1);

    private final Membership.Parts parts;

    MembershipClient(Membership.Parts parts) {
        this.parts = parts;
    }

    /** Requests the identity of all other members. Completes within about a second and never fails. */
    CompletionStage<Map<Member, Response>> identifyAll() {
        Map<Member, CompletableFuture<Response>> calls = new LinkedHashMap<>();
        for (Member member : parts.placement().get().allMembers()) {
            if (!member.equals(parts.self())) {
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
        Placement placement = parts.placement().get();
        List<Member> holders = placement.knows(group) ? placement.holders(group) : placement.allMembers();
        return holders.stream()
                .filter(member -> !member.equals(parts.self()))
                .map(Member::address)
                .toList();
    }

    private CompletionStage<Response> send(String address, MessageKind kind, int group, Duration timeout) {
        NodeRecord me = parts.directory().node();
        Request request = new Request(
                kind, group, me.pool(), parts.directory().poolId(), parts.self().address());
        return parts.consensus()
                .messenger()
                .send(address, request.encode(), timeout)
                .thenApply(Response::decode)
                .exceptionally(
                        failure -> Response.of(MemberMessage.Status.FAILED, address + ": " + FailureText.of(failure)));
    }
}
