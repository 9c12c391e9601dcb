package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnFilesMeterTest {
    @TempDir
    private Path disk;

    @Test
    void shouldCountEachFileOfTheDataDirectoryOnce() throws IOException {
        Path data = Files.createDirectories(disk.resolve("data/store")).getParent();
        Files.createLink(data.resolve("checkpoint"), Files.write(data.resolve("store/table"), new byte[300]));
        Files.write(data.resolve("log"), new byte[20]);
        Files.write(disk.resolve("other"), new byte[4_000]);
        OwnFilesMeter meter = new OwnFilesMeter(Files.createSymbolicLink(disk.resolve("mount"), data));

        meter.measure();

        assertThat(meter.latest()).hasValue(320);
    }

    @Test
    void shouldReportNoSizeForADirectoryThatItCannotRead() {
        OwnFilesMeter meter = new OwnFilesMeter(disk.resolve("missing"));

        meter.measure();

        assertThat(meter.latest()).isEmpty();
    }
}
