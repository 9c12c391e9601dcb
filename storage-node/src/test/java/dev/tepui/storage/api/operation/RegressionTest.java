package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.testing.GoldenFile;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Pins Tepui's responses to about 3,000 edge cases in {@code golden/regression}. The responses are Tepui's own, not
 * recordings of DynamoDB.
 *
 * <p>A line that starts with {@code >} holds an operation and its body. The next line starts with {@code <} and holds
 * the HTTP status and the response. In both, <code>${x*n}</code> stands for the character x, n times.
 */
@Timeout(180)
@IntegrationTest
class RegressionTest {
    private static final Path FILES = Path.of("src/test/resources/golden/regression");
    private static final Pattern ABBREVIATION = Pattern.compile("\\$\\{(.)\\*(\\d+)}");
    private static final Pattern LONG_RUN = Pattern.compile("(.)\\1{49,}+");
    private static final Pattern ERROR_NAMESPACE = Pattern.compile("^\\{\"__type\":\"[\\w.]+#");

    @Test
    void shouldRespondToItemAndTableRequestsAsRecorded() throws IOException {
        try (TestServer server = new TestServer()) {
            List<String> changes = replay(server, "requests.txt");
            changes.addAll(replay(server, "writes.txt"));

            assertThat(changes).isEmpty();
        }
    }

    @Test
    void shouldRespondToStatementsAsRecorded() throws IOException {
        try (TestServer server = new TestServer()) {
            assertThat(replay(server, "statements.txt")).isEmpty();
        }
    }

    /** Sends the requests of a file in order, and describes each response that differs from the recorded one. */
    private static List<String> replay(TestServer server, String name) throws IOException {
        List<String> recorded = Files.readAllLines(FILES.resolve(name));
        List<String> rewritten = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        for (int i = 0; i < recorded.size(); i++) {
            String line = recorded.get(i);
            if (!line.startsWith("< ")) {
                rewritten.add(line);
            }
            if (line.startsWith("> ")) {
                String actual = send(server, line.substring(2));
                String expected = i + 1 < recorded.size() ? recorded.get(i + 1) : "";
                rewritten.add(actual);
                if (!actual.equals(expected)) {
                    changes.add(
                            "%n%s:%d %s%n  expected %s%n  actual   %s".formatted(name, i + 1, line, expected, actual));
                }
            }
        }
        if (GoldenFile.isUpdating()) {
            Files.write(FILES.resolve(name), rewritten);
            changes.clear();
        }
        return changes;
    }

    private static String send(TestServer server, String request) {
        String[] parts = request.split(" ", 2);
        String body = ABBREVIATION
                .matcher(parts.length > 1 ? parts[1] : "")
                .replaceAll(match -> match.group(1).repeat(Integer.parseInt(match.group(2))));
        HttpResponse<String> response = server.call(parts[0], body);
        String portable = response.body().replace(server.uri().getAuthority(), "<host>");
        return "< " + response.statusCode() + " " + abbreviated(portable);
    }

    /** Shortens long runs of one character, and drops the namespace of an error, which {@link GoldenTest} pins. */
    private static String abbreviated(String response) {
        return LONG_RUN.matcher(ERROR_NAMESPACE.matcher(response).replaceFirst("{\"__type\":\""))
                .replaceAll(run -> Matcher.quoteReplacement("${" + run.group(1) + "*"
                        + run.group().length() / run.group(1).length() + "}"));
    }
}
