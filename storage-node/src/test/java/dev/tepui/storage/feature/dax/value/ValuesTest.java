package dev.tepui.storage.feature.dax.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.wire.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValuesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "f6                 | {\"NULL\":true}",
                "f4                 | {\"BOOL\":false}",
                "6161               | {\"S\":\"a\"}",
                "4101               | {\"B\":\"AQ==\"}",
                "fb3fb999999999999a | {\"N\":\"0.1\"}",
                "c4821a7fffffff01   | {\"N\":\"1E+2147483647\"}",
                "82016161           | {\"L\":[{\"N\":\"1\"},{\"S\":\"a\"}]}",
                "bf616180ff         | {\"M\":{\"a\":{\"L\":[]}}}",
                "d90cf9816161       | {\"SS\":[\"a\"]}",
                "d90cfa8201c4822005 | {\"NS\":[\"1\",\"0.5\"]}",
                "d90cfb814101       | {\"BS\":[\"AQ==\"]}",
            })
    void shouldConvertValuesToJson(String hex, String expected) {
        assertThat(json(hex)).isEqualTo(expected);
    }

    /** The operation produces the messages for these errors. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "d90cf980     | {\"SS\":[]}",
                "d90cf981f6   | {\"SS\":[null]}",
                "d90cfa820101 | {\"NS\":[\"1\",\"1\"]}",
            })
    void shouldLeaveValidationToTheOperation(String hex, String expected) {
        assertThat(json(hex)).isEqualTo(expected);
    }

    /** Unknown tags, and sets with elements of the wrong type. */
    @ParameterizedTest
    @ValueSource(strings = {"d90cfc6161", "d90cf96161", "d90cf98101", "d90cfa816161", "d90cfb8180"})
    void shouldRejectWhatIsNotAnAttributeValue(String hex) {
        assertThatThrownBy(() -> json(hex)).isInstanceOf(CborException.class);
    }

    private static String json(String hex) {
        JsonText out = new JsonText();
        Values.toJson(new CborReader(HexFormat.of().parseHex(hex)).next(), out);
        return new String(out.toBytes(), StandardCharsets.UTF_8);
    }
}
