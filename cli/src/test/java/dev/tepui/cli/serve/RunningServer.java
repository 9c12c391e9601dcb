package dev.tepui.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.cli.Tepui;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** A {@code tepui serve} process on a free port. */
public final class RunningServer implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    final Process process;
    final Path temporary;
    private final BufferedReader out;
    private final Path errors;
    private String line;

    /** Starts the process with its temporary files and its log in a new subdirectory of {@code parent}. */
    public RunningServer(Path parent, String... arguments) throws IOException {
        this(parent, Files.createTempDirectory(parent, "tmp"), arguments);
    }

    /** Starts the process with {@code temporary} as its {@code TMPDIR}. */
    RunningServer(Path parent, Path temporary, String... arguments) throws IOException {
        Path home = Files.createTempDirectory(parent, "server");
        this.temporary = temporary;
        errors = home.resolve("stderr");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@serve.options",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Tepui.class.getName(),
                "serve",
                "--exit-on-stdin-close"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
        builder.environment().put("TMPDIR", temporary.toString());
        process = builder.start();
        out = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Waits for the first line of standard output. */
    String line() throws IOException {
        if (line == null) {
            line = out.readLine();
            assertThat(line).as(errors()).isNotNull();
        }
        return line;
    }

    public URI endpoint() throws IOException {
        return URI.create(line().split(" ", -1)[4]);
    }

    DynamoDbClient client() throws IOException {
        return DynamoDbClient.builder()
                .endpointOverride(endpoint())
                .region(Region.EU_WEST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create("any", "any"))
                .build();
    }

    HttpRequest.Builder resetRequest() throws IOException {
        return HttpRequest.newBuilder(endpoint().resolve("/_tepui/reset")).POST(HttpRequest.BodyPublishers.noBody());
    }

    static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    void reset() throws IOException, InterruptedException {
        HttpResponse<String> response = send(resetRequest());
        assertThat(response.statusCode()).as(response.body() + errors()).isEqualTo(204);
    }

    String errors() throws IOException {
        return Files.readString(errors);
    }

    /** Waits for the exit, and checks that there is no more output and no temporary file. */
    int awaitExit() throws IOException, InterruptedException {
        assertThat(out.readLine()).isNull();
        int code = process.waitFor();
        assertThat(temporary).isEmptyDirectory();
        return code;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
