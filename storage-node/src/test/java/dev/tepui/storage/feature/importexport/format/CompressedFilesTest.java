package dev.tepui.storage.feature.importexport.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compressed import files are read, or rejected with the cause. */
class CompressedFilesTest {
    private static final String TEXT = "id,name\n1,Ann\n".repeat(10_000);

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

    /** Only the end of a member or frame cannot be distinguished from the end of the file. */
    @ParameterizedTest
    @EnumSource(names = {"GZIP", "ZSTD"})
    void shouldRejectAFileThatIsTruncatedAnywhere(Compression compression) throws IOException {
        byte[] part = compressed(compression);
        byte[] file = HexFormat.of().parseHex(HexFormat.of().formatHex(part).repeat(2));

        assertThat(read(compression, file)).isEqualTo(TEXT + TEXT);
        for (int length = 0; length < file.length; length++) {
            byte[] truncated = Arrays.copyOf(file, length);
            if (length != part.length) {
                assertThatIOException()
                        .as("%d of %d bytes", length, file.length)
                        .isThrownBy(() -> read(compression, truncated))
                        .withMessageEndingWith("truncated");
            }
        }
    }

    /** The last one is a skippable Zstandard frame that lacks a byte. */
    @ParameterizedTest
    @ValueSource(strings = {"0a", "1f8b09000000000000ff", "0000000001", "502a4d1802000000ff"})
    void shouldRejectOtherDataAfterTheCompressedData(String rest) throws IOException {
        for (Compression compression : List.of(Compression.GZIP, Compression.ZSTD)) {
            byte[] file = HexFormat.of().parseHex(HexFormat.of().formatHex(compressed(compression)) + rest);

            assertThatIOException().isThrownBy(() -> read(compression, file));
        }
    }

    @Test
    void shouldReadOptionalGzipHeadersEmptyMembersAndPadding() throws IOException {
        String member = HexFormat.of().formatHex(compressed(Compression.GZIP));
        String empty = "1f8b08000000000000ff" + "0300" + "00".repeat(8);
        // An extra field, a name and a comment, followed by the checksum of the header.
        String header = "1f8b081e0000000000ff" + "02000000" + "6100" + "6200" + "cf62";
        String file = empty.repeat(10_000) + header + member.substring(20) + empty + "00".repeat(512);

        assertThat(read(Compression.GZIP, HexFormat.of().parseHex(file))).isEqualTo(TEXT);
    }

    @Test
    void shouldVerifyTheChecksumAndTheLengthOfAGzipMember() throws IOException {
        for (int fromEnd = 1; fromEnd <= 8; fromEnd++) {
            byte[] file = compressed(Compression.GZIP);
            file[file.length - fromEnd]++;

            assertThatIOException().isThrownBy(() -> read(Compression.GZIP, file));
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
            case ZSTD -> new ZstdOutputStream(file);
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
