package dev.tepui.storage.background.comparison;

import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ComparisonCodec;
import dev.tepui.storage.pool.member.message.MessageKind;

/** A leader's request to a voter about the snapshot at a log index. docs/formats.md has the layouts. */
sealed interface ComparisonMessage {
    int group();

    long index();

    /** Requests the digest of a range. The response is empty if the voter cannot read that snapshot. */
    record Digest(int group, long index, StateKey from, boolean withRecords) implements ComparisonMessage {}

    /** Reports that the replica that took the snapshot differs from the majority. The response is empty. */
    record Divergence(int group, long index) implements ComparisonMessage {}

    default byte[] encode() {
        BinaryWriter out = switch (this) {
            case Digest digest ->
                ComparisonCodec.putKey(header(MessageKind.RANGE_DIGEST), digest.from())
                        .putBoolean(digest.withRecords());
            case Divergence ignored -> header(MessageKind.DIVERGENCE);
        };
        return out.toByteArray();
    }

    private BinaryWriter header(MessageKind kind) {
        return new BinaryWriter(64).putByte(kind.code()).putInt(group()).putVarint(index());
    }

    static ComparisonMessage decode(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes, 1);
        ComparisonMessage message = MessageKind.of(bytes) == MessageKind.RANGE_DIGEST
                ? new Digest(in.getInt(), in.getVarint(), ComparisonCodec.getKey(in), in.getBoolean())
                : new Divergence(in.getInt(), in.getVarint());
        in.expectEnd();
        return message;
    }
}
