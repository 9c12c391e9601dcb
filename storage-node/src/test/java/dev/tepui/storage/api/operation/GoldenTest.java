package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.node.Features;
import dev.tepui.testing.GoldenFile;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/**
 * Golden tests per operation. Each file in {@code golden/api} contains requests (a line with the operation and body),
 * each followed by its response (status and body).
 */
@Timeout(60)
@IntegrationTest
class GoldenTest {
    private static final Path FILES = Path.of("src/test/resources/golden/api");

    @TestFactory
    Stream<DynamicTest> shouldAnswerAsWritten() throws IOException {
        return files().stream()
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)));
    }

    @Test
    void shouldHaveAFileForEveryOperation() throws IOException {
        Set<String> covered = new TreeSet<>();
        for (Path file : files()) {
            covered.add(file.getFileName().toString().replaceFirst("\\.txt$", ""));
        }

        Set<String> all = new TreeSet<>(Features.operationNames());
        assertThat(covered).isEqualTo(all);
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FILES)) {
            return files.sorted().toList();
        }
    }

    private static void check(Path file) throws IOException {
        String expected = Files.readString(file);
        StringBuilder actual = new StringBuilder();
        try (TestServer server = new TestServer()) {
            for (String line : expected.lines().toList()) {
                if (line.startsWith("< ")) {
                    continue;
                }
                actual.append(line).append('\n');
                if (line.startsWith("> ")) {
                    int space = line.indexOf(' ', 2);
                    var response = server.call(line.substring(2, space), line.substring(space + 1));
                    String body = response.body().replace("127.0.0.1:" + server.port(), "<host>");
                    actual.append("< ")
                            .append(response.statusCode())
                            .append(' ')
                            .append(body)
                            .append('\n');
                }
            }
        }
        GoldenFile.assertMatches(file, actual.toString());
    }
}
