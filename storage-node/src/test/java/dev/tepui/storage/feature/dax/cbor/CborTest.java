package dev.tepui.storage.feature.dax.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CborTest {
    private static final HexFormat HEX = HexFormat.of();

    @ParameterizedTest
    @CsvSource({
        "c48220187d, 12.5",
        "fb4029000000000000, 12.5",
        "fb3fb999999999999a, 0.1",
        "fa3dcccccd, 0.1",
        "f93e00, 1.5",
        "c249010000000000000000, 18446744073709551616",
        "c349010000000000000000, -18446744073709551617",
        "c482181902, 2E25",
        "c249ffffffffffffffffff, 4722366482869645213695",
        "c349ffffffffffffffffff, -4722366482869645213696",
        "1bffffffffffffffff, 18446744073709551615",
        "3bffffffffffffffff, -18446744073709551616",
        "c48221c249ffffffffffffffffff, 47223664828696452136.95",
        "c4821b7fffffffffffffff01, 1E+2147483647",
    })
    void shouldReadNumbersAsTheSenderIntended(String hex, BigDecimal number) {
        assertThat((BigDecimal) one(hex)).isEqualByComparingTo(number);
    }

    @Test
    void shouldReadWhatClientsSend() {
        assertThat(one("3a7d8e7e56")).isEqualTo(-2106490455L);
        assertThat(one("bf00f40a81f6ff")).isEqualTo(Map.of("0", false, "10", java.util.Arrays.asList((Object) null)));
        assertThat(one("d90cf98261616162")).isEqualTo(new TaggedValue(3321, List.of("a", "b")));
        assertThat((byte[]) one("5f41014102ff")).containsExactly(1, 2);
        assertThat(CborReader.readAll(HEX.parseHex("0161610a"))).containsExactly(1L, "a", 10L);
    }

    @ParameterizedTest
    @CsvSource({"ff", "61", "9f01", "f97c00", "1c", "c48200", "c26161", "7f4161ff", "6180", "a180f6"})
    void shouldRejectInvalidCbor(String hex) {
        assertThatThrownBy(() -> one(hex)).isInstanceOf(CborException.class);
    }

    @Test
    void shouldNotAllocateForDeclaredSizes() {
        for (String head :
                List.of("5b7fffffffffffffff", "5bffffffffffffffff", "9b7fffffffffffffff", "bb7fffffffffffffff")) {
            assertThatThrownBy(() -> one(head))
                    .isInstanceOf(CborException.class)
                    .hasMessageContaining("truncated");
        }
        assertThatThrownBy(() -> one("9a7fffffff".repeat(1000))).isInstanceOf(CborException.class);
    }

    @Test
    void shouldRejectExcessiveNesting() {
        assertThat(one("81".repeat(999) + "00")).isInstanceOf(List.class);
        assertThatThrownBy(() -> one("81".repeat(1000) + "00")).hasMessageContaining("1000");
        assertThatThrownBy(() -> one("c6".repeat(1_000_000) + "00")).hasMessageContaining("1000");
    }

    @Test
    void shouldRejectValuesThatNeedTooMuchMemory() {
        // The most empty maps and empty strings that fit into an item.
        assertThat(one("9f" + "a0".repeat(102_400) + "ff")).isInstanceOf(List.class);
        assertThat(one("9f" + "60".repeat(409_600) + "ff")).isInstanceOf(List.class);
        assertThatThrownBy(() -> one("9f" + "a0".repeat(200_000) + "ff"))
                .hasMessage("Item size has exceeded the maximum allowed size");
    }

    @Test
    void shouldRejectNumbersThatAreSlowToParse() {
        assertThat(one("c25880" + "ff".repeat(128))).isInstanceOf(BigDecimal.class);
        assertThatThrownBy(() -> one("c25881" + "ff".repeat(129))).hasMessageContaining("too many digits");
    }

    @Test
    void shouldWriteWhatClientsRead() {
        assertThat(written(out -> out.number(new BigDecimal("12.5")))).isEqualTo("c48220187d");
        assertThat(written(out -> out.number(new BigDecimal("100")))).isEqualTo("1864");
        assertThat(written(out -> out.number(new BigDecimal("1E+2")))).isEqualTo("1864");
        assertThat(written(out -> out.number(new BigDecimal("1E+20")))).isEqualTo("c249056bc75e2d63100000");
        assertThat(written(out -> out.number(new BigDecimal("18446744073709551615"))))
                .isEqualTo("c248ffffffffffffffff");
        assertThat(written(out -> out.beginMap()
                        .key(7)
                        .beginArray()
                        .endArray()
                        .key("a")
                        .nil()
                        .endMap()))
                .isEqualTo("bf079fff6161f6ff");
        assertThat(written(out -> out.beginArray(0)
                        .endArray()
                        .bytes(new byte[] {1})
                        .tag(3321)
                        .beginArray(1)
                        .text("a")
                        .endArray()))
                .isEqualTo("804101d90cf9816161");
    }

    /** Lengths just below and above the points at which the head or the writer's buffer grows. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20, 21, 22, 252, 253, 254, 509, 65_532, 65_533})
    void shouldWriteValuesAsOneByteString(int letters) {
        CborWriter values = new CborWriter().number(1).text("a".repeat(letters));

        String whole = written(out -> out.number(7).bytes(values.toBytes()).nil());

        assertThat(written(out -> out.number(7)
                        .bytes(inner -> inner.number(1).text("a".repeat(letters)))
                        .nil()))
                .isEqualTo(whole);
    }

    @Test
    void shouldWriteEachLengthInItsShortestForm() {
        assertThat(written(out -> out.number(23).number(24).number(255).number(256)))
                .isEqualTo("17181818ff190100");
        assertThat(written(out -> out.number(65535).number(65536).number(4294967295L)))
                .isEqualTo("19ffff1a000100001affffffff");
        assertThat(written(out -> out.number(4294967296L).number(-24).number(Long.MIN_VALUE)))
                .isEqualTo("1b0000000100000000373b7fffffffffffffff");
        String text = "é".repeat(5000);
        assertThat(written(out -> out.text(text))).startsWith("792710c3a9");
        assertThat(one(written(out -> out.text(text)))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "0",
        "-1",
        "9223372036854775807",
        "9223372036854775808",
        "1E+125",
        "-1E-130",
        "12345678901234567890123456789012345678",
        "0.00000000000000000000000000000000000001"
    })
    void shouldReadTheNumbersThatItWrites(BigDecimal number) {
        Object read = one(written(out -> out.number(number)));
        assertThat(read instanceof Long whole ? BigDecimal.valueOf(whole) : (BigDecimal) read)
                .isEqualByComparingTo(number);
    }

    private static Object one(String hex) {
        return new CborReader(HEX.parseHex(hex)).next();
    }

    private static String written(java.util.function.Consumer<CborWriter> write) {
        CborWriter out = new CborWriter();
        write.accept(out);
        return HEX.formatHex(out.toBytes());
    }
}
