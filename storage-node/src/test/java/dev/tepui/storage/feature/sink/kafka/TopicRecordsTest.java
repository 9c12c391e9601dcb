package dev.tepui.storage.feature.sink.kafka;

import static dev.tepui.storage.feature.sink.kafka.Orders.change;
import static dev.tepui.storage.feature.sink.kafka.Orders.item;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.model.table.SinkTarget.Kafka.Format;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares records with golden files, which have a key and a value per line. */
class TopicRecordsTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/kafka");
    private static final long NOW = 1_764_000_001_000L;

    private static final List<Change> CHANGES = List.of(
            change(6, Cause.BACKFILL, null, itemWithAllTypes()),
            change(7, Cause.CLIENT, null, item("42", "new")),
            change(8, Cause.CLIENT, item("42", "new"), item("42", "paid")),
            change(9, Cause.EXPIRY, item("42", "paid"), null));

    @ParameterizedTest
    @CsvSource({
        "DYNAMODB, NEW_AND_OLD_IMAGES, dynamodb.txt",
        "DEBEZIUM, NEW_AND_OLD_IMAGES, debezium.txt",
        "DEBEZIUM, KEYS_ONLY, debezium-keys-only.txt"
    })
    void shouldWriteEachFormat(Format format, ViewType viewType, String file) throws IOException {
        TopicRecords records = records(format, viewType);

        compare(
                file,
                CHANGES.stream()
                        .flatMap(change -> records.of(3, change, NOW).stream())
                        .toList());
    }

    @Test
    void shouldWriteADeadLetterWithoutImages() throws IOException {
        TopicRecords records = records(Format.DEBEZIUM, ViewType.NEW_AND_OLD_IMAGES);

        compare("dead-letter.txt", List.of(records.deadLetter(3, CHANGES.get(2), "too large")));
    }

    @ParameterizedTest
    @EnumSource
    void shouldGiveEqualPrimaryKeysTheSameBytes(Format format) {
        TopicRecords records = records(format, ViewType.NEW_IMAGE);

        assertThat(List.of("1500", "1.5e3", "+01500.00"))
                .map(number -> change(1, Cause.CLIENT, null, item(number, number)))
                .map(change -> text(records.of(0, change, NOW).getFirst().key()))
                .containsOnly("{\"pk\":\"Zoë \\\"Z\\\"\",\"sk\":1500}");
    }

    private static TopicRecords records(Format format, ViewType viewType) {
        return new TopicRecords(Orders.TABLE, Orders.target(format), viewType, "eu-test-1");
    }

    private static Map<String, AttributeValue> itemWithAllTypes() {
        Bytes binary = new Bytes(new byte[] {0, -1, 62});
        Map<String, AttributeValue> item = item("-0.50", "line\nbreak");
        item.put("exact", new AttributeValue.N(Numbers.parse("1234567890123456789.0123456789012345678")));
        item.put("binary", new AttributeValue.B(binary));
        item.put("strings", new AttributeValue.SS(List.of("a", "b")));
        item.put("numbers", new AttributeValue.NS(List.of(Numbers.parse("1e-20"), Numbers.parse("1e25"))));
        item.put("binaries", new AttributeValue.BS(List.of(binary)));
        item.put(
                "list",
                new AttributeValue.L(List.of(
                        new AttributeValue.Bool(true),
                        new AttributeValue.Null(),
                        new AttributeValue.M(Map.of("empty", new AttributeValue.L(List.of()))))));
        return item;
    }

    private static void compare(String name, List<TopicRecord> records) throws IOException {
        String actual = records.stream()
                .map(record -> text(record.key()) + " " + text(record.value()) + "\n")
                .collect(Collectors.joining());
        GoldenFile.assertMatches(GOLDEN.resolve(name), actual);
    }

    private static String text(Bytes bytesOrNull) {
        return bytesOrNull == null ? "(tombstone)" : new String(bytesOrNull.array(), StandardCharsets.UTF_8);
    }
}
