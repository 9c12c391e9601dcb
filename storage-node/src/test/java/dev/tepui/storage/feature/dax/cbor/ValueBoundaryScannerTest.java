package dev.tepui.storage.feature.dax.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.property.Seed;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueBoundaryScannerTest {
    private static final int LEVELS_MAX = 16;

    private final RandomGenerator random = Seed.random(ValueBoundaryScannerTest.class);

    /** The generator records the end of each value that it writes. */
    @Test
    void shouldFindTheEndOfEveryValueWithAnyChunking() {
        for (int round = 0; round < 2_000; round++) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            List<Integer> expected = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                writeValue(out, 3);
                expected.add(out.size());
            }

            assertThat(ends(out.toByteArray()))
                    .as("%s", HexFormat.of().formatHex(out.toByteArray()))
                    .isEqualTo(expected);
        }
    }

    /** For every readable value, the scanner finds the same end as the reader. */
    @Test
    void shouldAgreeWithTheReader() {
        int read = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] garbage = new byte[1 + random.nextInt(12)];
            random.nextBytes(garbage);
            CborReader reader = new CborReader(garbage);
            try {
                reader.next();
            } catch (CborException noValue) {
                continue;
            }
            read++;

            assertThat(new ValueBoundaryScanner().find(garbage, 0, garbage.length))
                    .as("%s", HexFormat.of().formatHex(garbage))
                    .isEqualTo(reader.position());
        }
        assertThat(read).isGreaterThan(1_000);
    }

    @Test
    void shouldReturnIntegers() {
        for (long number : new long[] {0, 1, 23, 24, 263244906L, -1, -1875390620L, Long.MAX_VALUE, Long.MIN_VALUE}) {
            byte[] bytes = new CborWriter().number(number).toBytes();
            ValueBoundaryScanner end = new ValueBoundaryScanner();

            assertThat(end.find(bytes, 0, bytes.length)).isEqualTo(bytes.length);
            assertThat(end.number()).isEqualTo(number);
        }
    }

    @Test
    void shouldRejectMoreLevelsThanAnyRequestHas() {
        byte[] deep = new byte[LEVELS_MAX + 1];
        Arrays.fill(deep, (byte) 0x81);

        assertThat(new ValueBoundaryScanner().find(deep, 0, LEVELS_MAX)).isEqualTo(-1);
        assertThatThrownBy(() -> new ValueBoundaryScanner().find(deep, 0, LEVELS_MAX + 1))
                .isInstanceOf(CborException.class);
    }

    /** A break without a start, reserved lengths, numbers and tags of indefinite length, and impossible lengths. */
    @ParameterizedTest
    @ValueSource(
            strings = {"ff", "1c", "5d", "9e", "1f", "3f", "df", "81ff", "5b7fffffffffffffff", "9bffffffffffffffff"})
    void shouldRejectInvalidCbor(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);

        assertThatThrownBy(() -> new ValueBoundaryScanner().find(bytes, 0, bytes.length))
                .isInstanceOf(CborException.class);
    }

    /** Scans in chunks of random size. */
    private List<Integer> ends(byte[] bytes) {
        List<Integer> ends = new ArrayList<>();
        ValueBoundaryScanner end = new ValueBoundaryScanner();
        int position = 0;
        while (position < bytes.length) {
            int to = Math.min(bytes.length, position + 1 + random.nextInt(random.nextBoolean() ? 2 : 100));
            while (position < to) {
                int after = end.find(bytes, position, to);
                position = after < 0 ? to : after;
                if (after > 0) {
                    ends.add(after);
                }
            }
        }
        return ends;
    }

    private void writeValue(ByteArrayOutputStream out, int levels) {
        int type = random.nextInt(levels == 0 ? 4 : 8);
        int count = random.nextInt(random.nextInt(10) == 0 ? 300 : 5);
        boolean open = random.nextInt(4) == 0;
        switch (type) {
            case 2, 3 -> writeText(out, type, count, open);
            case 4, 5 -> {
                int elements = Math.min(count, 6);
                writeHead(out, type, elements, open);
                for (int i = 0; i < (type == 5 ? 2 * elements : elements); i++) {
                    writeValue(out, levels - 1);
                }
                writeEnd(out, open);
            }
            case 6 -> {
                writeHead(out, type, random.nextInt(4_000), false);
                writeValue(out, levels - 1);
            }
            case 7 -> {
                int bytes = random.nextInt(4);
                out.write(bytes == 0 ? 0xF6 : 0xF8 + bytes);
                out.writeBytes(new byte[bytes == 0 ? 0 : 1 << bytes]);
            }
            default -> writeHead(out, type, random.nextInt(100_000), false);
        }
    }

    private void writeText(ByteArrayOutputStream out, int type, int length, boolean open) {
        if (!open) {
            writeHead(out, type, length, false);
            out.writeBytes(new byte[length]);
            return;
        }
        writeHead(out, type, 0, true);
        for (int piece = random.nextInt(3); piece > 0; piece--) {
            writeText(out, type, length, false);
        }
        writeEnd(out, true);
    }

    private static void writeEnd(ByteArrayOutputStream out, boolean open) {
        if (open) {
            out.write(0xFF);
        }
    }

    /** Not always in the shortest form. */
    private void writeHead(ByteArrayOutputStream out, int type, int argument, boolean open) {
        int head = type << 5;
        if (open) {
            out.write(head | 31);
        } else if (argument < 24 && random.nextBoolean()) {
            out.write(head | argument);
        } else {
            int size = argument < 256 ? random.nextInt(4) : argument < 65_536 ? 1 + random.nextInt(3) : 2;
            out.write(head | 24 + size);
            for (int shift = 8 * ((1 << size) - 1); shift >= 0; shift -= 8) {
                out.write((int) ((long) argument >> shift));
            }
        }
    }
}
