package dev.tepui.storage.api.stream;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.wire.error.ApiError;
import java.util.Base64;

/**
 * A client's read position in a shard. The iterator string contains all state, so no node stores it.
 *
 * @param table the table's number, because a table that is recreated under the same name has different streams
 * @param after the position after which the next records follow
 * @param issuedAtMillis when a node issued the iterator
 * @param target null unless the search for a timestamp is unfinished; it then continues at {@code after}
 */
public record ShardIterator(
        StreamArn stream, int table, int group, Position after, long issuedAtMillis, Target target) {
    /** How long an iterator is valid. Source: the API reference of GetShardIterator. */
    private static final long VALID_MILLIS = 15 * 60_000;

    private static final int VERSION = 1;

    /** The format of an iterator with a target, from pool version 11. */
    private static final int WITH_TARGET = 2;

    /**
     * The goal of an unfinished search.
     *
     * @param millis the requested timestamp
     * @param until the shard's last position when the client requested the iterator; no later record is skipped
     */
    public record Target(long millis, Position until) {}

    /** An iterator without a target. */
    public ShardIterator(StreamArn stream, int table, int group, Position after, long issuedAtMillis) {
        this(stream, table, group, after, issuedAtMillis, null);
    }

    public String text() {
        BinaryWriter out = new BinaryWriter(128)
                .putByte(target == null ? VERSION : WITH_TARGET)
                .putString(stream.table())
                .putString(stream.label())
                .putInt(table)
                .putInt(group)
                .putLong(after.index())
                .putInt(after.ordinal())
                .putLong(issuedAtMillis);
        if (target != null) {
            ChangeCodec.putPosition(out.putLong(target.millis()), target.until());
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
    }

    /** Parses an iterator. Throws if it is malformed, or has expired at {@code nowMillis}. */
    public static ShardIterator parse(String text, long nowMillis) {
        ShardIterator iterator = read(text);
        // Subtracts from the current time to avoid overflow, because a client can forge any number.
        if (iterator.issuedAtMillis < nowMillis - VALID_MILLIS) {
            throw ApiError.expiredIterator("Iterator expired. The iterator was created more than 15 minutes ago.");
        }
        return iterator;
    }

    /**
     * The stream that an iterator reads, as the part of its ARN after {@code table/}; null if the iterator is
     * malformed.
     */
    public static String streamOf(String shardIterator) {
        try {
            StreamArn stream = read(shardIterator).stream();
            return stream.table() + "/stream/" + stream.label();
        } catch (ApiError none) {
            return null;
        }
    }

    /** Parses an iterator without checking its expiry. */
    public static ShardIterator read(String text) {
        try {
            BinaryReader in = new BinaryReader(Base64.getUrlDecoder().decode(text));
            int version = in.getByte();
            if (version != VERSION && version != WITH_TARGET) {
                throw ApiError.validation("Invalid ShardIterator");
            }
            ShardIterator iterator = new ShardIterator(
                    new StreamArn(in.getString(), in.getString()),
                    in.getInt(),
                    in.getInt(),
                    readPosition(in),
                    in.getLong(),
                    version == VERSION ? null : new Target(in.getLong(), readPosition(in)));
            in.expectEnd();
            return iterator;
        } catch (IllegalArgumentException garbage) {
            throw ApiError.validation("Invalid ShardIterator");
        }
    }

    private static Position readPosition(BinaryReader in) {
        Position position = ChangeCodec.getPosition(in);
        if (position.index() < 0 || position.ordinal() < 0) {
            throw ApiError.validation("Invalid ShardIterator");
        }
        return position;
    }

    /** The iterator at a position of a search, or at its result if the target is null. */
    public ShardIterator searching(Position position, Target targetOrNull) {
        return new ShardIterator(stream, table, group, position, issuedAtMillis, targetOrNull);
    }

    /** The iterator for the client's next read. */
    public ShardIterator movedTo(Position position, long nowMillis) {
        return new ShardIterator(stream, table, group, position, nowMillis, target);
    }
}
