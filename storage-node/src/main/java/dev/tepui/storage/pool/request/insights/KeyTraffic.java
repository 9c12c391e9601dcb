package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/**
 * The recent traffic of the partition keys of a table or index. Immutable.
 *
 * @param windowMillis the length of the period that was counted
 * @param accessed the consumed capacity units
 * @param throttled the throttled reads and writes
 */
public record KeyTraffic(long windowMillis, KeyCounts accessed, KeyCounts throttled) {
    static final KeyTraffic NONE = sum(List.of());

    /** Adds up the traffic of several members, or of several parts of one window. */
    static KeyTraffic sum(List<KeyTraffic> parts) {
        return new KeyTraffic(
                parts.stream().mapToLong(KeyTraffic::windowMillis).max().orElse(0),
                KeyCounts.sum(parts.stream().map(KeyTraffic::accessed).toList()),
                KeyCounts.sum(parts.stream().map(KeyTraffic::throttled).toList()));
    }

    /** Sent between members: never change the layout. */
    byte[] encode() {
        BinaryWriter out = new BinaryWriter(1024).putVarint(windowMillis);
        for (KeyCounts counts : List.of(accessed, throttled)) {
            out.putLong(Double.doubleToLongBits(counts.total()))
                    .putList(
                            counts.keys(),
                            one -> out.putBytes(one.key().array()).putLong(Double.doubleToLongBits(one.count())));
        }
        return out.toByteArray();
    }

    static KeyTraffic decode(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        KeyTraffic traffic = new KeyTraffic(in.getVarint(), counts(in), counts(in));
        in.expectEnd();
        return traffic;
    }

    private static KeyCounts counts(BinaryReader in) {
        return new KeyCounts(
                Double.longBitsToDouble(in.getLong()),
                in.getList(
                        one -> new KeyCounts.Count(new Bytes(one.getBytes()), Double.longBitsToDouble(one.getLong()))));
    }
}
