package dev.tepui.storage.feature.undo;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What a {@link ChangeJob} or one of its parts has found. The counts have the names of the API's response.
 *
 * <p>Its file is: 01 · counts (name · (varint …)) … · samples (position · time varint · item before · item after) …
 */
record ChangeReport(Map<String, long[]> counts, List<Sample> samples) {
    private static final int VERSION = 1;

    /** An item before and after a change. Either may be null. */
    record Sample(Bytes position, long atMillis, Bytes before, Bytes after) {}

    /** Returns a count that is a single number. */
    long count(String name) {
        return counts.get(name)[0];
    }

    /** Adds the counts of another part, and keeps the samples of the first part that has any. */
    ChangeReport plus(ChangeReport other) {
        Map<String, long[]> sums = new HashMap<>();
        counts.forEach((name, own) -> sums.put(
                name,
                IntStream.range(0, own.length)
                        .mapToLong(i -> own[i] + other.counts.get(name)[i])
                        .toArray()));
        return new ChangeReport(sums, samples.isEmpty() ? other.samples : samples);
    }

    byte[] encode() {
        BinaryWriter out = new BinaryWriter(1024).putByte(VERSION);
        out.putList(
                List.copyOf(new TreeMap<>(counts).entrySet()),
                count -> out.putString(count.getKey())
                        .putList(LongStream.of(count.getValue()).boxed().toList(), out::putVarint));
        out.putList(
                samples,
                sample -> out.putBytes(sample.position().array())
                        .putVarint(sample.atMillis())
                        .putOptional(sample.before())
                        .putOptional(sample.after()));
        return out.toByteArray();
    }

    static ChangeReport decode(byte[] file) {
        BinaryReader in = new BinaryReader(file);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("report of changes of unknown version " + version);
        }
        Map<String, long[]> counts = new HashMap<>();
        for (long left = in.getVarint(); left > 0; left--) {
            counts.put(
                    in.getString(),
                    in.getList(BinaryReader::getVarint).stream()
                            .mapToLong(Long::longValue)
                            .toArray());
        }
        return new ChangeReport(
                counts,
                in.getList(sample -> new Sample(
                        new Bytes(sample.getBytes()), sample.getVarint(), sample.getOptional(), sample.getOptional())));
    }
}
