package dev.tepui.e2e.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@SystemTest
class FaultyDiskTest {
    private static final Duration DELAY = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private FaultyDisk disk;

    @BeforeEach
    void createDisk() {
        disk = FaultyDisk.create(directory, directory);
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

    @ParameterizedTest
    @CsvSource({
        "READ_ERRORS, read, Input/output error",
        "WRITE_ERRORS, write, Input/output error",
        "SYNC_ERRORS, sync, Input/output error",
        "NO_DESCRIPTORS, open, Too many open files"
    })
    void shouldFailOnlyTheCallsOfAFaultOnMatchingFiles(DiskFault fault, String call, String error) throws IOException {
        Files.write(directory.resolve("a.sst"), new byte[1]);
        Files.write(directory.resolve("a.txt"), new byte[1]);

        FaultyDisk.Injection injection = disk.inject(fault, "*.sst");

        assertThat(failures("a.txt")).isEmpty();
        assertThat(injection.wasMet()).isFalse();
        assertThat(failures("a.sst")).hasSize(1).allMatch(line -> line.startsWith(call) && line.contains(error));
        assertThat(injection.wasMet()).isTrue();

        injection.end();

        assertThat(failures("a.sst")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "HUNG_.*", mode = EnumSource.Mode.MATCH_ALL)
    void shouldBlockCallsOnMatchingFilesUntilHealed(DiskFault fault) throws IOException {
        Files.write(directory.resolve("a.sst"), new byte[1]);
        FaultyDisk.Injection injection = disk.inject(fault, "*.sst");

        ChildProcess process = startJava(EveryCall.class, "a.sst");

        process.awaitUntil("a call hangs", injection::wasMet, PATIENCE);
        assertBlockedUntilHealed(process);
    }

    @Test
    void shouldKeepABadBlockWithItsFile() throws IOException {
        Path file = Files.write(directory.resolve("a.sst"), new byte[1]);
        disk.injectIntoBlock(DiskFault.READ_ERRORS, file, 0);

        Path renamed = Files.move(file, directory.resolve("renamed"));
        Files.write(file, new byte[1]);

        assertThat(failures("renamed")).hasSize(1);
        assertThat(failures("a.sst")).isEmpty();

        // Many file systems give the inode of a deleted file to the next one.
        Files.delete(renamed);
        Files.write(renamed, new byte[1]);

        assertThat(failures("renamed")).isEmpty();
    }

    @Test
    void shouldFailOnlyTheReadsThatOverlapABadBlock() throws IOException {
        Path file = Files.write(directory.resolve("a.sst"), new byte[3 * 4096]);

        disk.injectIntoBlock(DiskFault.READ_ERRORS, file, 5000);

        assertThat(failures("a.sst")).as("reads of the first byte").isEmpty();
        assertThat(exitCode("dd", "if=a.sst", "bs=4096", "skip=2")).isZero();
        assertThat(exitCode("dd", "if=a.sst", "bs=4097", "count=1")).isOne();
    }

    /** RocksDB reads its manifest and its write-ahead log as {@code od} does, with {@code fopen} and {@code fread}. */
    @ParameterizedTest
    @EnumSource(names = {"READ_ERRORS", "NO_DESCRIPTORS"})
    void shouldFailTheStreamsOfTheCLibrary(DiskFault fault) throws IOException {
        Files.write(directory.resolve("MANIFEST"), new byte[1]);
        assertThat(exitCode("od", "MANIFEST")).isZero();

        disk.inject(fault, "MANIFEST");

        assertThat(exitCode("od", "MANIFEST")).isOne();
    }

    private int exitCode(String... command) {
        ChildProcess process =
                ChildProcess.start(List.of(command), disk.environment(), directory, directory.resolve("output"));
        assertThat(process.awaitExit(PATIENCE)).isTrue();
        return process.exitCode();
    }

    private List<String> failures(String file) throws IOException {
        Files.deleteIfExists(directory.resolve("log"));
        assertSucceeds(startJava(EveryCall.class, file));
        return Files.readAllLines(directory.resolve("log"));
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
        ChildProcess process = startJava(DiskCall.class, call);
        Path file = directory.resolve(call + ".sst");
        process.awaitUntil("the file exists", () -> Files.exists(file), PATIENCE);
        return process;
    }

    private ChildProcess startJava(Class<?> main, String argument) {
        List<String> arguments = List.of("-cp", System.getProperty("java.class.path"), main.getName(), argument);
        return ChildProcess.startJava(arguments, disk.environment(), directory, directory.resolve("log"));
    }

    /** Opens a file, reads and writes its first byte and syncs it. Prints the call that fails. */
    static final class EveryCall {
        public static void main(String[] arguments) {
            String call = "open";
            try (FileChannel file =
                    FileChannel.open(Path.of(arguments[0]), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                call = "read";
                file.read(ByteBuffer.allocate(1), 0);
                call = "write";
                file.write(ByteBuffer.allocate(1));
                call = "sync";
                file.force(false);
            } catch (IOException e) {
                System.out.println(call + ": " + e.getMessage());
            }
        }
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
