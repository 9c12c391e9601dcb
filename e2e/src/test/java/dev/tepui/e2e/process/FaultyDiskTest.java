package dev.tepui.e2e.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.SystemTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTest
class FaultyDiskTest {
    private static final Duration DELAY = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private FaultyDisk disk;

    @BeforeEach
    void createDisk() {
        disk = FaultyDisk.create(directory);
    }

    @Test
    void shouldBlockOnlySyncsUntilHealed() {
        disk.hangSyncs();

        assertSucceeds(start("read"));
        assertBlockedUntilHealed(start("sync"));
    }

    @Test
    void shouldBlockOnlyReadsUntilHealed() {
        disk.hangReads();

        assertSucceeds(start("sync"));
        assertBlockedUntilHealed(start("read"));
    }

    @Test
    void shouldAddLatency() {
        disk.setLatency(DELAY);
        long started = System.nanoTime();

        assertSucceeds(start("sync"));

        assertThat(Duration.ofNanos(System.nanoTime() - started)).isGreaterThan(DELAY);
    }

    private void assertBlockedUntilHealed(ChildProcess process) {
        assertThat(process.awaitExit(DELAY)).isFalse();
        disk.heal();
        assertSucceeds(process);
    }

    private static void assertSucceeds(ChildProcess process) {
        assertThat(process.awaitExit(PATIENCE)).isTrue();
        assertThat(process.exitCode()).isZero();
    }

    private ChildProcess start(String call) {
        List<String> arguments = List.of("-cp", System.getProperty("java.class.path"), DiskCall.class.getName(), call);
        ChildProcess process =
                ChildProcess.startJava(arguments, disk.environment(), directory, directory.resolve("log"));
        Path file = directory.resolve(call + ".sst");
        process.awaitUntil("the file exists", () -> Files.exists(file), PATIENCE);
        return process;
    }

    /** Creates a table file, and then syncs or reads it. */
    static final class DiskCall {
        public static void main(String[] arguments) throws IOException {
            try (FileChannel file = FileChannel.open(Files.write(Path.of(arguments[0] + ".sst"), new byte[1]))) {
                if (arguments[0].equals("sync")) {
                    file.force(false);
                } else {
                    file.read(ByteBuffer.allocate(1), 0);
                }
            }
        }
    }
}
