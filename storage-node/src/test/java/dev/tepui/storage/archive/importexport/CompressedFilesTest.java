package dev.tepui.storage.archive.importexport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.airlift.compress.v3.zstd.ZstdJavaOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compressed import files are read, or rejected with the cause. */
class CompressedFilesTest {
    private static final String TEXT = "id,name\n1,Ann\n".repeat(30_000);

    @ParameterizedTest
    @EnumSource
    void shouldNameTheActualCompressionOfAFile(Compression actual) throws IOException {
        byte[] file = compressed(actual);

        assertThat(read(actual, file)).isEqualTo(TEXT);
        for (Compression declared : Compression.values()) {
            if (declared != actual) {
                assertThatIOException()
                        .isThrownBy(() -> read(declared, file))
                        .withMessageEndingWith("but InputCompressionType is " + declared
                                + "; import it with InputCompressionType " + actual);
            }
        }
    }

    @Test
    void shouldReadSeveralZstandardFramesAndSkipSkippableOnes() throws IOException {
        String frame = "502a4d1802000000ffff" + HexFormat.of().formatHex(compressed(Compression.ZSTD));

        assertThat(read(Compression.ZSTD, HexFormat.of().parseHex(frame + frame)))
                .isEqualTo(TEXT + TEXT);
    }

    @Test
    void shouldRejectTruncatedZstandard() throws IOException {
        byte[] file = compressed(Compression.ZSTD);

        for (int length = 4; length < file.length; length++) {
            byte[] truncated = Arrays.copyOf(file, length);
            assertThatIOException().isThrownBy(() -> read(Compression.ZSTD, truncated));
        }
    }

    @Test
    void shouldLimitTheZstandardWindowTo8MiB() throws IOException {
        String block = "0b000061";

        assertThat(read(Compression.ZSTD, HexFormat.of().parseHex("28b52ffd0068" + block)))
                .isEqualTo("a");
        // A window of 9 MiB, and a single segment of 1 GiB.
        for (String header : new String[] {"0069", "a000000040"}) {
            assertThatIOException()
                    .isThrownBy(() -> read(Compression.ZSTD, HexFormat.of().parseHex("28b52ffd" + header + block)))
                    .withMessageContaining("the limit is 8 MiB");
        }
    }

    private static byte[] compressed(Compression compression) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = switch (compression) {
            case NONE -> file;
            case GZIP -> new GZIPOutputStream(file);
            case ZSTD -> new ZstdJavaOutputStream(file);
        }) {
            out.write(TEXT.getBytes(StandardCharsets.UTF_8));
        }
        return file.toByteArray();
    }

    private static String read(Compression compression, byte[] file) throws IOException {
        try (InputStream in = compression.open(new ByteArrayInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
