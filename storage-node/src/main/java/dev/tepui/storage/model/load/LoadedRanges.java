package dev.tepui.storage.model.load;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What sorted runs have loaded into a table or index. Immutable; pure.
 *
 * <p>The stored form is: version 01 · number varint · (from · to)* · items varint · sorted percent 1 · start varint. On
 * disk and between nodes: never change.
 *
 * @param ranges the loaded positions, ascending; no two touch
 * @param items the number of items that the runs have added
 * @param sortedPercent how much of its input the loader has sorted; 0 if the input needs no sorting
 * @param beganAtMillis the time of the first run; 0 if there was none
 */
public record LoadedRanges(List<KeyCodec.Range> ranges, long items, int sortedPercent, long beganAtMillis) {

    public static final LoadedRanges NONE = new LoadedRanges(List.of(), 0, 0, 0);

    private static final int VERSION = 1;

    /** The positions of the hashes {@code first} to {@code last}, in a form that touches the adjacent hashes' range. */
    public static KeyCodec.Range hashes(int first, int last) {
        KeyCodec.Range all = KeyCodec.hashes(first, last);
        return last == StoreLayout.HASH_MAX
                ? all
                : new KeyCodec.Range(
                        all.from(), KeyCodec.hashes(last + 1, last + 1).from());
    }

    /** Whether a position has been loaded, whether or not an item is there. */
    public boolean contains(Bytes position) {
        for (KeyCodec.Range range : ranges) {
            if (position.compareTo(range.to()) < 0) {
                return position.compareTo(range.from()) >= 0;
            }
        }
        return false;
    }

    public boolean containsAll(KeyCodec.Range wanted) {
        return ranges.stream().anyMatch(range -> range.intersection(wanted).equals(wanted));
    }

    /** Combines this with a later run, or with the state of another group. */
    public LoadedRanges plus(LoadedRanges other) {
        List<KeyCodec.Range> merged = new ArrayList<>();
        Stream.concat(ranges.stream(), other.ranges.stream())
                .filter(range -> !range.isEmpty())
                .sorted(Comparator.comparing(KeyCodec.Range::from))
                .forEach(range -> {
                    if (merged.isEmpty() || merged.getLast().to().compareTo(range.from()) < 0) {
                        merged.add(range);
                    } else if (merged.getLast().to().compareTo(range.to()) < 0) {
                        merged.add(new KeyCodec.Range(merged.removeLast().from(), range.to()));
                    }
                });
        long began = LongStream.of(beganAtMillis, other.beganAtMillis)
                .filter(millis -> millis > 0)
                .min()
                .orElse(0);
        return new LoadedRanges(
                List.copyOf(merged), items + other.items, Math.max(sortedPercent, other.sortedPercent), began);
    }

    /** Estimates the finished share of some hashes, 0 to 1. Sorting takes about as long as loading. */
    public double share(int firstHash, int lastHash) {
        KeyCodec.Range wanted = hashes(firstHash, lastHash);
        double loaded = ranges.stream()
                        .map(wanted::intersection)
                        .filter(range -> !range.isEmpty())
                        .mapToInt(range -> KeyCodec.hashOf(range.to()) - KeyCodec.hashOf(range.from()))
                        .sum()
                / (lastHash + 1.0 - firstHash);
        return sortedPercent == 0 ? loaded : (loaded + sortedPercent / 100.0) / 2;
    }

    public BinaryWriter put(BinaryWriter out) {
        out.putByte(VERSION)
                .putList(
                        ranges,
                        range -> out.putBytes(range.from().array())
                                .putBytes(range.to().array()));
        return out.putVarint(items).putByte(sortedPercent).putVarint(beganAtMillis);
    }

    public static LoadedRanges get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("loaded ranges of unknown version " + version);
        }
        List<KeyCodec.Range> ranges =
                in.getList(source -> new KeyCodec.Range(new Bytes(source.getBytes()), new Bytes(source.getBytes())));
        return new LoadedRanges(List.copyOf(ranges), in.getVarint(), in.getByte(), in.getVarint());
    }
}
