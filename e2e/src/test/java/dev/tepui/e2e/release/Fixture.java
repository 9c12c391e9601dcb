package dev.tepui.e2e.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.process.SystemTool;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An archive with the {@link PortablePool#files files of a pool} that a release has left, and with what that release
 * had acknowledged. The expectations are in the archive, so that a change of the writer affects only later fixtures.
 */
record Fixture(Path archive) {
    private static final Path DIRECTORY = ProjectFiles.find().root().resolve("e2e/src/test/released");
    private static final String EXPECTED = "expected.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** What the pool must contain. {@code killedAtMillis} is by the pool's clock. */
    record Expected(int poolVersion, long killedAtMillis, List<Read> reads, List<Restore> restores) {}

    /**
     * A request that changes nothing, and the release's response.
     *
     * @param part a JSON pointer to the part of the response that {@code result} holds
     */
    record Read(String account, String operation, JsonNode request, String part, JsonNode result) {}

    /** A request that restores a table, and the items that the new table must have. */
    record Restore(String account, String operation, JsonNode request, JsonNode items) {}

    /** Returns the fixtures of all releases, the oldest first. */
    static List<Fixture> all() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().map(Fixture::new).toList();
        }
    }

    /** Adds the fixture of a release. It never replaces an existing one. */
    static Fixture pack(String commit, Path files, Expected expected) throws IOException {
        Path archive =
                Files.createDirectories(DIRECTORY).resolve("%02d-%s.tgz".formatted(expected.poolVersion(), commit));
        if (Files.exists(archive)) {
            throw new IllegalStateException(archive + " exists, and the fixture of a release is never rewritten");
        }
        JSON.writerWithDefaultPrettyPrinter().writeValue(files.resolve(EXPECTED).toFile(), expected);
        SystemTool.run(
                "tar",
                "--create",
                "--gzip",
                "--file=" + archive,
                "--directory=" + files,
                "--sort=name",
                "--owner=0",
                "--group=0",
                // RocksDB never reads its diagnostic logs.
                "--exclude=LOG",
                "--exclude=LOG.old.*",
                ".");
        return new Fixture(archive);
    }

    /** Extracts the pool's files into a directory. */
    Expected unpack(Path files) throws IOException {
        Files.createDirectories(files);
        SystemTool.run("tar", "--extract", "--file=" + archive, "--directory=" + files);
        return JSON.readValue(files.resolve(EXPECTED).toFile(), Expected.class);
    }

    @Override
    public String toString() {
        return archive.getFileName().toString();
    }
}
