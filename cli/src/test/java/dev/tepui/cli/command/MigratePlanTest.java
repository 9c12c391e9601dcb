package dev.tepui.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tepui.cli.Golden;
import dev.tepui.cli.command.PluginTest.Result;
import dev.tepui.cli.serve.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code migrate plan} against a standalone server, behind a proxy that records and denies operations. */
class MigratePlanTest {
    /** The tests of the CRDs validate this manifest against the schema and its rules. */
    private static final String MANIFEST = "../../../../../crds/src/test/resources/tables/valid-migration-plan.yaml";

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Set<String> CALLED = ConcurrentHashMap.newKeySet();
    private static final Set<String> DENIED = ConcurrentHashMap.newKeySet();
    private static final List<String> PROPERTIES = List.of("aws.sharedCredentialsFile", "aws.configFile", "kubeconfig");

    private static RunningServer source;
    private static HttpServer proxy;
    private static FakeKubernetes kubernetes;
    private static String url;
    private static volatile String signer;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        source = new RunningServer(directory, "--port", "0", "--apply", "src/test/resources/golden/in-sources.yaml");
        URI target = source.endpoint();
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        proxy.createContext("/", exchange -> forward(exchange, target));
        proxy.start();
        url = "http://127.0.0.1:" + proxy.getAddress().getPort();
        kubernetes = new FakeKubernetes();
        String pool = "apiVersion: tepui.dev/v1alpha1\nkind: StoragePool\nmetadata: {name: %s}\nspec: {%s}";
        kubernetes.put("storagepools/main", pool.formatted("main", "objectStore: {s3: {bucket: backups}}"));
        kubernetes.put("storagepools/default", pool.formatted("default", ""));
        Path profiles = Files.writeString(
                directory.resolve("credentials"), "[prod]\naws_access_key_id = mine\naws_secret_access_key = s\n");
        System.setProperty("aws.sharedCredentialsFile", profiles.toString());
        System.setProperty("aws.configFile", directory.resolve("absent").toString());
        System.setProperty("kubeconfig", kubernetes.writeKubeconfig(directory).toString());
    }

    @AfterEach
    void checkThatNothingWasChanged() {
        assertThat(CALLED).allMatch(operation -> operation.matches("(Describe|List|Get|BatchGet|Scan).*"));
        assertThat(kubernetes.writes()).isEmpty();
        CALLED.clear();
        DENIED.clear();
    }

    @AfterAll
    static void stop() {
        PROPERTIES.forEach(System::clearProperty);
        kubernetes.close();
        proxy.stop(0);
        source.close();
    }

    @Test
    void shouldPrintTheManifestTheChecksAndTheEstimate() throws IOException {
        Result result = plan("Orders_v2 --profile prod -n shop --pool main");

        Golden.assertMatches(MANIFEST, result.out().replace(url, "https://source.example.com"));
        Golden.assertMatches("out-migration-plan.txt", result.err());
        assertThat(result.code()).isZero();
        assertThat(signer).contains("Credential=mine/", "/eu-west-1/");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -n other --pool shop/main | OK       PITR: The pool shop/main has an object store.
            -n shop                   | WARNING  PITR: The pool default has no object store
            --pool absent             | It does not exist yet.
            --pool platform/shared    | Cannot check that the pool platform/shared has an object store
            --context absent          | needs: The kubeconfig has no context absent.
            """)
    void shouldCheckTheObjectStoreOfTheTargetPool(String arguments, String message) {
        Result result = plan("Orders_v2 --profile prod " + arguments);

        assertThat(result.err()).contains(message);
        assertThat(result.code()).isZero();
    }

    @Test
    void shouldLeaveMostOfTheProvisionedCapacityToTheApplication() throws IOException {
        Result result = plan("provisioned --profile prod");

        Golden.assertMatches("out-migration-provisioned.yaml", result.out().replace(url, "https://source.example.com"));
        assertThat(result.err()).contains("at 50 read units per second", "spec.autoscaling");
        assertThat(plan("provisioned --profile prod --max-read-units 7 -o json").out())
                .contains("\"maxReadCapacityUnits\" : 7");
    }

    @ParameterizedTest
    @CsvSource({"provisioned, 1", "keys-only, 2"})
    void shouldShowHowToGetASuitableStream(String table, int commands) {
        Result result = plan(table + " --profile prod");

        String update = "aws dynamodb update-table --table-name " + table + " --region eu-west-1 --endpoint-url " + url
                + " --profile prod --stream-specification ";
        assertThat(result.err().lines().map(String::strip).filter(line -> line.startsWith(update)))
                .hasSize(commands)
                .endsWith(update + "StreamEnabled=true,StreamViewType=NEW_AND_OLD_IMAGES");
        assertThat(result.code()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DescribeTable             | 1 | error: Cannot describe the table Orders_v2
            Scan                      | 3 | FAILED   dynamodb:Scan: AccessDeniedException: not authorized
            BatchGetItem              | 3 | FAILED   dynamodb:BatchGetItem
            DescribeStream            | 3 | FAILED   dynamodb:DescribeStream
            GetShardIterator          | 3 | FAILED   dynamodb:GetShardIterator
            GetRecords                | 3 | FAILED   dynamodb:GetRecords
            DescribeTimeToLive        | 0 | The manifest lacks spec.timeToLive
            DescribeContinuousBackups | 0 | The manifest lacks spec.continuousBackups
            ListTagsOfResource        | 0 | The manifest lacks spec.tags
            """)
    void shouldReportEachMissingPermission(String operation, int code, String message) {
        DENIED.add(operation);

        Result result = plan("Orders_v2 --profile prod");

        assertThat(result.err()).contains(message);
        assertThat(result.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"tepui.dev/external-credentials, 0, as the members will", "app, 3, kubectl label secret aws"})
    void shouldUseTheSecretThatTheMembersWillUse(String label, int code, String message) {
        kubernetes.putSecret(
                "aws",
                Map.of(label, "true"),
                Map.of("AWS_ACCESS_KEY_ID", "theirs\n", "AWS_SECRET_ACCESS_KEY", "hunter2", "AWS_SESSION_TOKEN", "t"));

        Result result = plan("Orders_v2 --secret aws");

        assertThat(result.out()).contains("credentialsSecretName: \"aws\"");
        assertThat(result.err()).contains(message);
        assertThat(result.out() + result.err()).doesNotContain("hunter2");
        assertThat(result.code()).isEqualTo(code);
        assertThat(signer).contains("Credential=theirs/", "x-amz-security-token");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            absent --profile prod                       | 1 | ResourceNotFoundException
            Orders_v2 --profile absent                  | 1 | of the AWS profile absent
            Orders_v2 --secret broken                   | 1 | ca.crt of the Secret broken
            Orders_v2 --secret a --profile prod         | 2 | only one of
            Orders_v2 --profile prod --max-read-units 0 | 2 | at least 1
            a;b --profile prod                          | 2 | not the name of a table
            """)
    void shouldReportAnErrorInOneLine(String arguments, int code, String message) {
        kubernetes.putSecret(
                "broken", Map.of(), Map.of("AWS_ACCESS_KEY_ID", "a", "AWS_SECRET_ACCESS_KEY", "b", "ca.crt", "text"));

        Result result = plan(arguments);

        assertThat(result.err()).startsWith("error: ").contains(message).hasLineCount(1);
        assertThat(result.code()).isEqualTo(code);
        assertThat(result.out()).isEmpty();
    }

    private static Result plan(String arguments) {
        return PluginTest.run("migrate plan --region eu-west-1 --endpoint-url " + url + " " + arguments);
    }

    private static void forward(HttpExchange exchange, URI target) throws IOException {
        String name = exchange.getRequestHeaders().getFirst("X-Amz-Target");
        String operation = name.substring(name.indexOf('.') + 1);
        CALLED.add(operation);
        signer = exchange.getRequestHeaders().getFirst("Authorization");
        HttpRequest request = HttpRequest.newBuilder(target)
                .header("X-Amz-Target", name)
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(HttpRequest.BodyPublishers.ofByteArray(
                        exchange.getRequestBody().readAllBytes()))
                .build();
        HttpResponse<String> response = DENIED.contains(operation)
                ? null
                : HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        byte[] body = (response == null
                        ? "{\"__type\":\"AccessDeniedException\",\"Message\":\"not authorized\"}"
                        : response.body())
                .getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            // Without it, Nagle's algorithm delays each response on a reused connection.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(response == null ? 400 : response.statusCode(), body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
