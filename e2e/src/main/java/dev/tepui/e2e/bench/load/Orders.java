package dev.tepui.e2e.bench.load;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Orders with ten attributes, a nested map and a composite key. One in a thousand is disputed, and all have expired.
 *
 * @param itemBytes the size of an item, at least 500
 * @param isSkewed whether half of the items have the same key in each index
 */
public record Orders(long items, int itemBytes, boolean isSkewed) {

    /** The attributes that can be the key of an index. */
    public static final List<String> INDEX_KEYS = List.of("product", "warehouse", "carrier", "campaign", "seller");

    private static final int FILES = 10;
    private static final int FIXED_BYTES = 290;
    private static final int PER_CUSTOMER = 10;
    private static final long EXPIRED_AT =
            Instant.now().minus(Duration.ofHours(1)).getEpochSecond();
    private static final List<String> WORDS = IntStream.range(0, 4_096)
            .mapToObj(word -> Long.toString(new SplittableRandom(word).nextLong(1L << 32), Character.MAX_RADIX))
            .toList();

    /** Writes gzip-compressed DynamoDB JSON. */
    public void writeJson(Path folder) throws IOException {
        write(folder, item -> "{\"Item\":" + json(item, "{\"S\":\"", "\"}", true) + "}");
    }

    /** Writes the same for PostgreSQL's COPY: the two key columns, and the item as plain JSON. */
    public void writeRows(Path folder) throws IOException {
        write(folder, item -> customer(item) + "\torder-" + item + "\t" + json(item, "\"", "\"", false));
    }

    private void write(Path folder, LongFunction<String> line) throws IOException {
        Files.createDirectories(folder);
        IntStream.range(0, FILES).parallel().forEach(file -> {
            try (Writer out = new BufferedWriter(new OutputStreamWriter(
                    new QuickGzip(Files.newOutputStream(folder.resolve(file + ".gz"))), StandardCharsets.UTF_8))) {
                for (long item = file; item < items; item += FILES) {
                    out.append(line.apply(item)).append('\n');
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static String customer(long item) {
        return "customer-" + Long.toHexString(new SplittableRandom(item / PER_CUSTOMER).nextLong());
    }

    private String json(long item, String open, String close, boolean isTyped) {
        SplittableRandom random = new SplittableRandom(item);
        StringJoiner json = new StringJoiner(",", "{", "}");
        json.add("\"pk\":" + open + customer(item) + close).add("\"sk\":" + open + "order-" + item + close);
        for (String key : INDEX_KEYS) {
            int value = isSkewed && random.nextBoolean() ? 0 : random.nextInt(100_000);
            json.add("\"" + key + "\":" + open + key + "-" + value + close);
        }
        String address = "{\"street\":" + open + text(random, 20) + close + ",\"note\":" + open
                + text(random, itemBytes - FIXED_BYTES) + close + "}";
        json.add("\"address\":" + (isTyped ? "{\"M\":" + address + "}" : address));
        json.add("\"stage\":" + open + (item % 1_000 == 0 ? "disputed" : "delivered") + close);
        return json.add("\"expires\":" + (isTyped ? "{\"N\":\"" + EXPIRED_AT + "\"}" : EXPIRED_AT))
                .toString();
    }

    private static String text(SplittableRandom random, int length) {
        StringBuilder text = new StringBuilder(length + 8);
        while (text.length() < length) {
            text.append(WORDS.get(random.nextInt(WORDS.size()))).append(' ');
        }
        return text.toString();
    }

    private static final class QuickGzip extends GZIPOutputStream {
        QuickGzip(OutputStream out) throws IOException {
            super(out, 1 << 16);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
