package dev.tepui.storage.feature.importexport.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdOutputStream;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.RandomItems;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that an exported item is unchanged after it is imported. */
class RoundTripTest {
    private static final ApiModel MODEL = ApiModel.load(Set.of("PutItem", "DescribeLimits"));

    private final RandomGenerator random = Seed.random(RoundTripTest.class);

    @ParameterizedTest
    @EnumSource
    void shouldRoundTripEveryItem(ExportLines.Format format) throws IOException {
        RandomItems random = new RandomItems(this.random);
        List<Bytes> items = new ArrayList<>(List.of(encode(extremes()), encode(largest())));
        while (items.size() < 3_000) {
            items.add(encode(item(random)));
        }

        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ExportLines lines = format.lines();
        for (Bytes item : items) {
            lines.write(file, item);
        }

        assertThat(read(input(format), new ByteArrayInputStream(file.toByteArray())))
                .isEqualTo(items);
    }

    /** A file may be a concatenation of separately compressed parts, as parallel compressors write it. */
    @ParameterizedTest
    @EnumSource
    void shouldReadCompressedFilesToTheEnd(Compression compression) throws IOException {
        RandomItems random = new RandomItems(this.random);
        List<Bytes> items = new ArrayList<>();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (int part = 0; part < 5; part++) {
            try (OutputStream out = compress(compression, file)) {
                for (int i = 0; i < 100; i++) {
                    items.add(encode(item(random)));
                    new JsonLines().write(out, items.getLast());
                }
            }
        }

        InputStream in = compression.open(new Trickle(file.toByteArray()));
        assertThat(read(InputFormat.DynamoDbJson.of(MODEL), in)).isEqualTo(items);
    }

    private static OutputStream compress(Compression compression, OutputStream out) throws IOException {
        return switch (compression) {
            case NONE -> out;
            case GZIP -> new GZIPOutputStream(out);
            case ZSTD -> new ZstdOutputStream(out);
        };
    }

    /** Behaves like a network stream: returns a few bytes at a time and never reports any as available. */
    private static final class Trickle extends ByteArrayInputStream {
        Trickle(byte[] bytes) {
            super(bytes);
        }

        @Override
        public synchronized int read(byte[] bytes, int offset, int length) {
            return super.read(bytes, offset, Math.min(length, 777));
        }

        @Override
        public synchronized int available() {
            return 0;
        }
    }

    private static InputFormat input(ExportLines.Format format) {
        return switch (format) {
            case DYNAMODB_JSON -> InputFormat.DynamoDbJson.of(MODEL);
            case ION -> new InputFormat.Ion();
        };
    }

    private static List<Bytes> read(InputFormat format, InputStream in) throws IOException {
        List<Bytes> items = new ArrayList<>();
        ItemReader reader = format.open(in);
        for (ItemReader.Entry entry = reader.next(); entry != null; entry = reader.next()) {
            assertThat(entry.problem()).isNull();
            items.add(encode(entry.attributes()));
        }
        return items;
    }

    /** Returns an item that a table can store, that is, one without empty attribute names. */
    private static Map<String, AttributeValue> item(RandomItems random) {
        Map<String, AttributeValue> item = random.item().attributes();
        while (!areNamed(item)) {
            item = random.item().attributes();
        }
        return item;
    }

    private static boolean areNamed(Map<String, AttributeValue> values) {
        return !values.containsKey("") && values.values().stream().allMatch(RoundTripTest::isNamed);
    }

    private static boolean isNamed(AttributeValue value) {
        return switch (value) {
            case AttributeValue.M(var values) -> areNamed(values);
            case AttributeValue.L(var values) -> values.stream().allMatch(RoundTripTest::isNamed);
            default -> true;
        };
    }

    private static Map<String, AttributeValue> extremes() {
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        item.put("binary key", new AttributeValue.B(new Bytes(new byte[] {0, -1, 10, 34})));
        item.put("digits", number("-12345678901234567890123456789012345678"));
        item.put("fraction", number("0.12345678901234567890123456789012345678"));
        item.put("greatest", number("9.9999999999999999999999999999999999999E+125"));
        item.put("smallest", number("1E-130"));
        item.put("zero", number("0"));
        item.put("hundred", number("1E+2"));
        item.put("empty", new AttributeValue.S(""));
        item.put("empty binary", new AttributeValue.B(new Bytes(new byte[0])));
        item.put("empty map", new AttributeValue.M(Map.of()));
        item.put("empty list", new AttributeValue.L(List.of()));
        item.put("lines\n\"and\\quotes'", new AttributeValue.S("a\r\nb\tc\0d'''e\u2028f😀g{{h}}"));
        item.put("$ion_1_0", new AttributeValue.S("null"));
        item.put("strings", new AttributeValue.SS(List.of("", "a", "é")));
        item.put(
                "numbers", new AttributeValue.NS(List.of(new BigDecimal("-1.5"), BigDecimal.TEN.stripTrailingZeros())));
        item.put("binaries", new AttributeValue.BS(List.of(new Bytes(new byte[0]), new Bytes(new byte[] {7}))));
        AttributeValue deep = new AttributeValue.Null();
        for (int level = 0; level < 31; level++) {
            deep = level % 2 == 0 ? new AttributeValue.L(List.of(deep)) : new AttributeValue.M(Map.of("m", deep));
        }
        item.put("deep", deep);
        return item;
    }

    private static Map<String, AttributeValue> largest() {
        return Map.of("a", new AttributeValue.S("\u0001".repeat(400 * 1024 - 1)));
    }

    private static AttributeValue number(String text) {
        return new AttributeValue.N(new BigDecimal(text).stripTrailingZeros());
    }

    private static Bytes encode(Map<String, AttributeValue> item) {
        return new Bytes(ItemCodec.encode(new Item(item), ItemRules.SERVICE));
    }
}
