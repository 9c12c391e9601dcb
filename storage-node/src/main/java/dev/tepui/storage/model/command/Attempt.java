package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.pool.Fence;
import java.util.UUID;

/**
 * One attempt of a client request. A retrying client numbers its attempts, so the same number twice means two separate
 * requests from a client that gives all of them the same name.
 *
 * @param request the request's name, which is the same in all attempts
 * @param number different in each attempt; not negative
 * @param fence makes the catalogue reject the attempt once a later one has begun; null for writes of items
 * @param retriesRejection whether a rejection applies only to this attempt, so that the next one runs again. It needs a
 *     fence, which keeps a delayed attempt from succeeding after the client has seen the rejection
 */
public record Attempt(UUID request, int number, Fence fence, boolean retriesRejection) {
    /** An attempt whose reply all later attempts receive. */
    public Attempt(UUID request, int number, Fence fence) {
        this(request, number, fence, false);
    }

    /** The attempt as it is sent to a group. Old logs also have fenced attempts that do not retry a rejection. */
    public static Attempt toSend(Attempt attemptOrNull) {
        return fenceOf(attemptOrNull) != null
                ? new Attempt(attemptOrNull.request, attemptOrNull.number, attemptOrNull.fence, true)
                : attemptOrNull;
    }

    /** An attempt without a fence. */
    public Attempt(UUID request, int number) {
        this(request, number, null);
    }

    /**
     * An attempt that is fenced but never deduplicated, because its number is always the same. For steps that run more
     * than once in a request.
     *
     * @return null when there is no fence
     */
    public static Attempt fencedBy(Fence fenceOrNull) {
        return fenceOrNull == null ? null : new Attempt(fenceOrNull.key(), 0, fenceOrNull);
    }

    /** The fence of an attempt; null when there is no attempt or it has no fence. */
    public static Fence fenceOf(Attempt attemptOrNull) {
        return attemptOrNull == null ? null : attemptOrNull.fence();
    }

    /**
     * Returns the name that distinguishes an item within a request, see {@link Command.WriteItems}. It is half of a
     * digest of table and key, so that an item with a colliding name cannot be found in practice.
     */
    public static long nameOf(ItemKey item) {
        byte[] key = item.key().array();
        byte[] place = new BinaryWriter(4 + key.length)
                .putInt(item.table())
                .putRaw(key)
                .toByteArray();
        return UUID.nameUUIDFromBytes(place).getLeastSignificantBits();
    }

    void put(BinaryWriter out) {
        CommandKind fenced = retriesRejection ? CommandKind.RETRYING_ATTEMPT : CommandKind.FENCED_ATTEMPT;
        CommandKind kind = fence == null ? CommandKind.ATTEMPT : fenced;
        kind.put(out)
                .putLong(request.getMostSignificantBits())
                .putLong(request.getLeastSignificantBits())
                .putVarint(number);
        if (fence != null) {
            out.putLong(fence.key().getMostSignificantBits())
                    .putLong(fence.key().getLeastSignificantBits())
                    .putVarint(fence.token());
        }
    }

    /** Null when {@code kind} is that of a command. */
    static Attempt get(CommandKind kind, BinaryReader in) {
        if (kind != CommandKind.ATTEMPT && kind != CommandKind.FENCED_ATTEMPT && kind != CommandKind.RETRYING_ATTEMPT) {
            return null;
        }
        return new Attempt(
                new UUID(in.getLong(), in.getLong()),
                CommandCodec.getCount(in),
                kind == CommandKind.ATTEMPT ? null : new Fence(new UUID(in.getLong(), in.getLong()), in.getVarint()),
                kind == CommandKind.RETRYING_ATTEMPT);
    }
}
