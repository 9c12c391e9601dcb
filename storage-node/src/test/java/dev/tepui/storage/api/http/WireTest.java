package dev.tepui.storage.api.http;

import dev.tepui.testing.GoldenFile;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/**
 * Golden test of the wire format. Each file in {@code golden/wire} is one connection, in which each request ({@code >})
 * is followed by its response ({@code <}) with all headers.
 *
 * <p>{@code Host} is always added, and {@code Content-Length} is added to requests that have a body without their own
 * framing. The lines after a response with status 100 are sent verbatim.
 */
@Timeout(60)
@IntegrationTest
class WireTest {
    private static final Path FILES = Path.of("src/test/resources/golden/wire");

    @TestFactory
    Stream<DynamicTest> shouldAnswerAsWritten() throws IOException {
        try (Stream<Path> files = Files.list(FILES)) {
            return files.sorted().toList().stream()
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)));
        }
    }

    private static void check(Path file) throws IOException {
        String expected = Files.readString(file);
        StringBuilder actual = new StringBuilder();
        try (TestServer server = new TestServer();
                RawConnection connection = new RawConnection(server.port(), Duration.ofSeconds(20))) {
            List<String> request = new ArrayList<>();
            // Ends the last request too.
            for (String line : (expected + "<").lines().toList()) {
                if (line.startsWith(">")) {
                    request.add(line.substring(line.startsWith("> ") ? 2 : 1));
                } else if (!request.isEmpty()) {
                    boolean continued = actual.lastIndexOf("HTTP/1.1 100") > actual.lastIndexOf("<\n");
                    connection.send(continued ? String.join("\r\n", request) : framed(request));
                    actual.append(respond(connection, request.get(0)));
                    request.clear();
                }
                if (!line.startsWith("<")) {
                    actual.append(line).append('\n');
                }
            }
        }
        GoldenFile.assertMatches(file, actual.toString());
    }

    private static String framed(List<String> lines) {
        int end = lines.indexOf("");
        List<String> head = new ArrayList<>(end < 0 ? lines : lines.subList(0, end));
        String body = end < 0 ? "" : String.join("\r\n", lines.subList(end + 1, lines.size()));
        boolean framed = head.stream().anyMatch(line -> line.matches("(?i)(content-length|transfer-encoding):.*"));
        head.add("Host: db.example.com:8000");
        if (!body.isEmpty() && !framed) {
            head.add("Content-Length: " + body.length());
        }
        return String.join("\r\n", head) + "\r\n\r\n" + body;
    }

    /** Masks the values that vary between runs. */
    private static String shown(String header, String value) {
        return switch (header) {
            case "x-amzn-requestid" -> "<id>";
            case "date" -> value.replaceFirst("\\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT", "<date>");
            default -> value;
        };
    }

    private static String respond(RawConnection connection, String requestLine) throws IOException {
        RawConnection.Response response = connection.read(!requestLine.startsWith("HEAD"));
        if (response == null) {
            return "< closed\n";
        }
        StringBuilder text = new StringBuilder("< " + response.statusLine() + "\n");
        response.headers()
                .forEach((name, value) -> text.append("< ")
                        .append(name)
                        .append(": ")
                        .append(shown(name, value))
                        .append('\n'));
        if (response.body().length > 0) {
            text.append("<\n");
            response.text()
                    .lines()
                    .forEach(line -> text.append("< ").append(line).append('\n'));
        }
        return text.toString();
    }
}
