package dev.tepui.storage.feature.dax.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.NamedTable;
import dev.tepui.storage.feature.dax.value.AttributeLists;
import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import dev.tepui.storage.wire.error.ApiError.Type;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaxErrorsTest {
    /** The errors that no item operation returns. */
    private static final Set<Type> OF_OTHERS = EnumSet.of(
            Type.TABLE_NOT_FOUND,
            Type.GLOBAL_TABLE_NOT_FOUND,
            Type.TABLE_IN_USE,
            Type.TABLE_ALREADY_EXISTS,
            Type.BACKUP_NOT_FOUND,
            Type.BACKUP_IN_USE,
            Type.CONTINUOUS_BACKUPS_UNAVAILABLE,
            Type.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
            Type.INVALID_RESTORE_TIME,
            Type.INVALID_EXPORT_TIME,
            Type.EXPORT_NOT_FOUND,
            Type.EXPORT_CONFLICT,
            Type.IMPORT_NOT_FOUND,
            Type.IMPORT_CONFLICT,
            Type.POLICY_NOT_FOUND,
            Type.DUPLICATE_ITEM,
            Type.TRIMMED_DATA_ACCESS,
            Type.EXPIRED_ITERATOR,
            Type.OBJECT_NOT_FOUND,
            Type.INVALID_NEXT_TOKEN,
            Type.TOO_MANY_TAGS);

    /**
     * How the Java (2.0.10) and JavaScript (3.1.0) clients were observed to interpret codes. {@code again} is whether
     * they retry automatically, even a write.
     */
    private static final String ITEMS = """
            type                                | codes          | status | again
            VALIDATION                          | 4.37.38.39.46  | 400    | no
            SERIALIZATION                       | 4.37.38.39     | 400    | no
            UNKNOWN_OPERATION                   | 4.37.38.39     | 400    | no
            RESOURCE_NOT_FOUND                  | 4.37.38.39.41  | 400    | no
            MISSING_AUTHENTICATION_TOKEN        | 4.23.31.33     | 400    | JavaScript, signed again
            EXPIRED_TOKEN                       | 4.23.31.33     | 400    | JavaScript, signed again
            INCOMPLETE_SIGNATURE                | 4.23.31.32     | 400    | no
            INVALID_SIGNATURE                   | 4.23.31.32     | 400    | no
            UNRECOGNIZED_CLIENT                 | 4.23.31.32     | 400    | no
            ACCESS_DENIED                       | 4.37.38.39     | 400    | no
            CONDITIONAL_CHECK_FAILED            | 4.37.38.39.43  | 400    | no
            TRANSACTION_CANCELED                | 4.37.38.39.58  | 400    | JavaScript
            TRANSACTION_CONFLICT                | 4.37.38.39.57  | 400    | no
            TRANSACTION_IN_PROGRESS             | 4.37.38.39.59  | 400    | Java
            IDEMPOTENT_PARAMETER_MISMATCH       | 4.37.38.39.60  | 400    | no
            ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED | 4.37.38.39.48  | 400    | no
            RESOURCE_IN_USE                     | 4.37.38.39.45  | 400    | no
            LIMIT_EXCEEDED                      | 4.37.38.39.49  | 400    | both
            PROVISIONED_THROUGHPUT_EXCEEDED     | 4.37.38.39.40  | 400    | both
            THROTTLING                          | 4.37.38.39.50  | 400    | both
            INTERNAL_SERVER_ERROR               | 1.37.38.39     | 503    | both
            SERVICE_UNAVAILABLE                 | 1.37.38.39     | 503    | both
            OUTCOME_UNKNOWN                     | 4.37.38.39     | 504    | no
            """;

    @ParameterizedTest
    @CsvSource(textBlock = ITEMS, delimiter = '|', useHeadersInDisplayName = true)
    void shouldEncodeAnErrorAsClientsExpect(Type type, String codes, long status) {
        List<Object> reported = reported(ApiError.of(type, "a text"));

        assertThat(((List<?>) reported.getFirst())
                        .stream().map(Object::toString).collect(Collectors.joining(".")))
                .isEqualTo(codes);
        assertThat(reported.get(1)).isEqualTo("a text");
        assertThat(reported.get(2)).isEqualTo(List.of("REQUEST", type.shortName(), status));
    }

    /** A new error type must either get deliberately chosen codes or never reach a DAX client. */
    @Test
    void shouldCoverAllErrorTypes() {
        Set<Type> ofItems = ITEMS.lines()
                .skip(1)
                .map(line -> Type.valueOf(line.substring(0, line.indexOf('|')).strip()))
                .collect(Collectors.toSet());

        assertThat(Arrays.stream(Type.values()).filter(type -> !OF_OTHERS.contains(type)))
                .containsExactlyInAnyOrderElementsOf(ofItems);
    }

    /** Clients assume that there is a message. */
    @Test
    void shouldEncodeAnErrorWithoutAMessage() {
        assertThat(reported(ApiError.unknownOperation()).get(1)).isEqualTo("");
    }

    @Test
    void shouldEncodeTheCancellationReasonsOfATransaction() {
        Bytes item = new Bytes(ItemCodec.encode(new Item(
                new TreeMap<>(Map.of("id", new AttributeValue.S("ada"), "paid", new AttributeValue.Bool(true))))));

        List<?> reported = (List<?>) reported(ApiError.transactionCanceled(List.of(
                        CancellationReason.NONE,
                        CancellationReason.conflict(),
                        new CancellationReason("ConditionalCheckFailed", "The conditional request failed", item))))
                .get(2);

        List<?> reasons = (List<?>) reported.get(3);
        assertThat(reasons.subList(0, 8))
                .isEqualTo(Arrays.asList(
                        "None",
                        null,
                        null,
                        "TransactionConflict",
                        "Transaction is ongoing for the item",
                        null,
                        "ConditionalCheckFailed",
                        "The conditional request failed"));
        assertThat(CborReader.readAll((byte[]) reasons.get(8))).containsExactly(7L, true);
    }

    private static List<Object> reported(ApiError error) {
        CborWriter out = new CborWriter();
        KeySchema keys = new KeySchema(new AttributeDefinition("id", KeyType.S), null, List.of());
        NamedTable table = new NamedTable("orders", keys, new OneList(), ParsedMemory.unlimited());
        DaxErrors.write(error, "REQUEST", List.of(table, table, table), out);
        return CborReader.readAll(out.toBytes());
    }

    /** Knows only the attribute list of this test's items. */
    private static final class OneList implements AttributeLists {
        private static final List<String> NAMES = List.of("paid");

        @Override
        public List<String> names(long number) {
            return NAMES;
        }

        @Override
        public long number(List<String> names) {
            assertThat(names).isEqualTo(NAMES);
            return 7;
        }
    }
}
