package dev.tepui.storage.feature.dax.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.feature.dax.value.MemoryLists;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.wire.error.ApiError;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataMethodTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final KeySchema ORDERS = new KeySchema(
            new AttributeDefinition("who", KeyType.S), new AttributeDefinition("no", KeyType.N), List.of());

    private final NameResolver names = new NameResolver(MetadataMethodTest::keys, new MemoryLists());

    private static KeySchema keys(String table) {
        if (!table.equals("orders")) {
            throw ApiError.tableNotFound();
        }
        return ORDERS;
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "arn:aws:dynamodb:us-east-1:000000000000:table/orders"})
    void shouldReturnKeyAttributesInOrder(String table) {
        // {"who": "S", "no": "N"}
        assertThat(respond(new DefineKeySchema(), new CborWriter().bytes(table.getBytes())))
                .isEqualTo("a26377686f6153626e6f614e");
    }

    @Test
    void shouldRejectATableThatDoesNotExist() {
        assertThatThrownBy(() -> respond(new DefineKeySchema(), new CborWriter().text("other")))
                .isInstanceOf(ApiError.class)
                .hasMessage("Requested resource not found");
    }

    @ParameterizedTest
    @CsvSource({"8261616162", "d90cf98261616162"})
    void shouldGiveListsOfNamesANumberAndKeepTheirOrder(String list) {
        assertThat(respond(Methods.lookup(-1230579644L), list)).isEqualTo("02");
        assertThat(respond(Methods.lookup(-1230579644L), "8261626161")).isEqualTo("03");

        assertThat(respond(Methods.lookup(670678385L), "02")).isEqualTo("8261616162");
        assertThat(respond(Methods.lookup(670678385L), "03")).isEqualTo("8261626161");
        assertThat(respond(Methods.lookup(670678385L), "01")).isEqualTo("80");
    }

    @ParameterizedTest
    @CsvSource({"-742646399, 01", "-1230579644, 6161", "-1230579644, 8101", "670678385, f6"})
    void shouldRejectMalformedArguments(long method, String argument) {
        assertThatThrownBy(() -> respond(Methods.lookup(method), argument)).isInstanceOf(CborException.class);
    }

    private String respond(MetadataMethod lookup, CborWriter argument) {
        return respond(lookup, HEX.formatHex(argument.toBytes()));
    }

    private String respond(MetadataMethod lookup, String arguments) {
        CborWriter out = new CborWriter();
        List<Object> read = CborReader.readAll(HEX.parseHex(arguments));
        assertThat(read).hasSize(lookup.arguments());
        lookup.respond(read, names, out);
        return HEX.formatHex(out.toBytes());
    }
}
