package dev.tepui.storage.api.access;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges cached RBAC decisions between the members of a pool while the operator is unavailable. The clients of a
 * failed member move to another one, which may never have seen them. Thread-safe. Non-blocking.
 */
public final class PeerGrantExchange {
    private static final Logger LOG = LoggerFactory.getLogger(PeerGrantExchange.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int UNKNOWN = 0;
    private static final int NO = 1;
    private static final int YES = 2;

    private final Supplier<List<String>> others;
    private final Messenger messenger;

    /** The latest decision that a member has received about a permission. */
    record PeerDecision(boolean allowed, long ageMillis) {
        /** A denial wins a tie. */
        boolean isLaterThan(PeerDecision other) {
            return ageMillis < other.ageMillis || ageMillis == other.ageMillis && !allowed;
        }
    }

    /** The permissions of a ServiceAccount that a member is asked about. */
    record Question(String namespace, String serviceAccount, List<Grant> grants) {}

    /** @param others supplies the current addresses of the pool's other members */
    public PeerGrantExchange(Supplier<List<String>> others, Messenger messenger) {
        this.others = others;
        this.messenger = messenger;
    }

    /** Whether an accepted message reports denials instead of asking for decisions. */
    static boolean isRevocation(byte[] message) {
        return MessageKind.of(message) == MessageKind.REVOCATION;
    }

    /**
     * Reports to all other members that the operator has just denied these permissions. A member that misses the
     * message polls for it later.
     */
    void revoke(Question denied) {
        byte[] message = encode(MessageKind.REVOCATION, denied);
        for (String address : others.get()) {
            messenger.send(address, message, TIMEOUT).exceptionally(failure -> {
                LOG.debug("cannot deliver a revocation member={} reason={}", address, failure.toString());
                return null;
            });
        }
    }

    /**
     * The latest decision that any member has for each grant, in the same order; null where no member has one. Never
     * fails.
     */
    CompletionStage<List<PeerDecision>> ask(Question question) {
        byte[] message = encode(MessageKind.PERMISSIONS, question);
        List<CompletableFuture<List<PeerDecision>>> responses = others.get().stream()
                .map(address -> messenger
                        .send(address, message, TIMEOUT)
                        .thenApply(
                                response -> decode(response, question.grants().size()))
                        .exceptionally(silentOrOlder -> List.of())
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(all -> latest(
                        responses.stream().map(CompletableFuture::join).toList(),
                        question.grants().size()));
    }

    private static List<PeerDecision> latest(List<List<PeerDecision>> responses, int count) {
        List<PeerDecision> latest = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            PeerDecision youngest = null;
            for (List<PeerDecision> response : responses) {
                PeerDecision heard = response.isEmpty() ? null : response.get(i);
                if (heard != null && (youngest == null || heard.isLaterThan(youngest))) {
                    youngest = heard;
                }
            }
            latest.add(youngest);
        }
        return latest;
    }

    private static byte[] encode(MessageKind kind, Question question) {
        BinaryWriter out = new BinaryWriter(128)
                .putByte(kind.code())
                .putString(question.namespace())
                .putString(question.serviceAccount());
        out.putList(
                question.grants(), grant -> out.putString(grant.right().name()).putOptionalString(grant.table()));
        return out.toByteArray();
    }

    /** Decodes an accepted message. Throws if it is corrupt. */
    static Question question(byte[] message) {
        BinaryReader in = new BinaryReader(message, 1);
        Question question = new Question(
                in.getString(),
                in.getString(),
                in.getList(grant -> new Grant(Permission.valueOf(grant.getString()), grant.getOptionalString())));
        in.expectEnd();
        return question;
    }

    /** Encodes the response to a question. A null element means that no decision is known. */
    static byte[] respond(List<PeerDecision> heard) {
        BinaryWriter out = new BinaryWriter(128);
        for (PeerDecision right : heard) {
            out.putByte(right == null ? UNKNOWN : right.allowed() ? YES : NO);
            out.putLong(right == null ? 0 : right.ageMillis());
        }
        return out.toByteArray();
    }

    private static List<PeerDecision> decode(byte[] response, int count) {
        BinaryReader in = new BinaryReader(response);
        List<PeerDecision> heard = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int known = in.getByte();
            long age = in.getLong();
            heard.add(known == UNKNOWN ? null : new PeerDecision(known == YES, Math.max(0, age)));
        }
        in.expectEnd();
        return heard;
    }
}
