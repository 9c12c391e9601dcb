package dev.tepui.storage.feature.dax.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.model.item.RandomItems;
import dev.tepui.storage.property.Seed;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrderedDecimalTest {
    private static final HexFormat HEX = HexFormat.of();

    /** The bytes come from the Java client. */
    @ParameterizedTest
    @CsvSource({
        "0, 80",
        "1, c11c0000",
        "-1, 3ee3fff0",
        "9, c1e40000",
        "10, c21c0010",
        "-10, 3de3ffe0",
        "99, c2fa8010",
        "100, c31c0020",
        "-100, 3ce3ffd0",
        "101, c31c4020",
        "999, c3fcc020",
        "1000, c41c00c000",
        "-1000, 3be3ff3ffc",
        "1001, c41c070000",
        "999999, c6fcff3008",
        "1000000, c71c00c03000",
        "12.5, c2224020",
        "-12.5, 3dddbfd0",
        "0.5, c0800000",
        "0.05, bf800000",
        "-0.05, 407ffff0",
        "0.001, be1c0000",
        "3.14159, c1518ab008",
        "-3.14159, 3eae754ff4",
        "1234567, c721dd4b2000",
        "-1234567, 38de22b4dfff",
        "9223372036854775807, d3e995d35eb97a650b2000",
        "-9223372036854775808, 2c166a2ca146859af34fff",
        "12345678901234567890123456789012345678, e621dd4c8418596b2e44f690f8621dd4c60010",
        "-0.12345678901234567890123456789012345678, 3fde22b37be7a694d1bb096f079de22b39ffe0",
        "1E-62, 831c0000",
        "1E-63, 821c0000",
        "1E-64, 817fffffc11c0000",
        "-1E-63, 7de3fff0",
        "-1E-64, 7e8000003ee3fff0",
        "1E-130, 817fffff7f1c0000",
        "-1E-130, 7e80000080e3fff0",
        "9.9999999999999999999999999999999999999E-93, 817fffffa4fcff3fcff3fcff3fcff3fcff3fcff3fa8010",
        "1E+60, fd1c00c0300c0300c0300c0300c0300c0300c0300c0300c0300c030000",
        "1E+61, fe8000003e1c00c0300c0300c0300c0300c0300c0300c0300c0300c0300c030010",
        "-1E+61, 017fffffc1e3ff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcffe0",
        "1E+125, fe8000007e1c00c0300c0300c0300c0300c0300c0300c0300c0300c0300c0300c0300c0300c0300c0300c030"
                + "0c0300c0300c0300c0300c0300c008",
        "-9.9999999999999999999999999999999999999E+125, 017fffff810300c0300c0300c0300c0300c0300c057f3fcff"
                + "3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3fcff3ff4",
    })
    void shouldReadAndWriteNumbersAsClientsDo(BigDecimal number, String hex) {
        assertThat(OrderedDecimal.read(HEX.parseHex(hex))).isEqualByComparingTo(number);
        assertThat(HEX.formatHex(OrderedDecimal.write(number))).isEqualTo(hex);
    }

    /** Clients write the digits that they are given. */
    @ParameterizedTest
    @CsvSource({
        "100, c31c0000",
        "-100, 3ce3fff0",
        "12.5, c22240c000",
        "1E+61, fe8000003e1c0000",
        "1E+2147483646, feffffffff1c0000",
        "1E-2147483647, 81000000021c0000"
    })
    void shouldReadOtherFormsOfNumbers(BigDecimal number, String hex) {
        assertThat(OrderedDecimal.read(HEX.parseHex(hex))).isEqualByComparingTo(number);
    }

    @Test
    void shouldKeepAllNumbersAndTheirOrder() {
        RandomItems random = new RandomItems(Seed.random(OrderedDecimalTest.class));
        for (int i = 0; i < 20_000; i++) {
            BigDecimal one = random.number();
            BigDecimal other = random.number();

            byte[] bytes = OrderedDecimal.write(one);
            int order = Arrays.compareUnsigned(bytes, OrderedDecimal.write(other));

            assertThat(OrderedDecimal.read(bytes)).isEqualByComparingTo(one);
            assertThat(Integer.signum(order)).as("%s and %s", one, other).isEqualTo(one.compareTo(other));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "00",
                "7f",
                "ff",
                "8000",
                "c1",
                "c11c",
                "c11c00",
                "c1000000",
                "c1fff000",
                "c100c000",
                "c11c000000",
                "fe800000"
            })
    void shouldRejectMalformedNumbers(String hex) {
        assertThatThrownBy(() -> OrderedDecimal.read(HEX.parseHex(hex))).isInstanceOf(CborException.class);
    }

    @Test
    void shouldRejectNumbersThatAreSlowToParse() {
        String hundredTimesTwelveDigits = "1c01c01c01".repeat(100);
        assertThatThrownBy(() -> OrderedDecimal.read(HEX.parseHex("c1" + hundredTimesTwelveDigits + "0000")))
                .hasMessageContaining("too many digits");
    }
}
