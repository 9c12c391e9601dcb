package dev.tepui.e2e.lambda;

import static dev.tepui.e2e.lambda.TriggeredTable.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.amazonaws.services.lambda.runtime.api.client.AWSLambda;
import dev.tepui.e2e.application.Applications;
import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.kube.network.ServiceProxy;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Runs unmodified Lambda handlers against a pool of three members. They connect through a proxy that, like a Service,
 * sends each connection to another member.
 */
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class LambdaFunctionsTest {
    private static final ProjectFiles PROJECT = ProjectFiles.find();
    private static final String RUNTIME_API = "AWS_LAMBDA_RUNTIME_API";
    private static final String NATIVE_LIBRARY =
            "com.amazonaws.services.lambda.runtime.api.client.runtimeapi.NativeClient.JNI";

    @TempDir
    static Path directory;

    private static StandalonePool pool;
    private static ServiceProxy service;
    private static DynamoDbClient client;

    private final List<ChildProcess> instances = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        pool = StandalonePool.start(PROJECT, directory, 3, PROJECT.fastStartOptions());
        pool.setCredentials(Stream.of("failing", "killed", "powertools", "nodejs", "restarts")
                .collect(Collectors.toMap(name -> name, name -> Map.of("token", TriggeredTable.tokenOf(name)))));
        service = ServiceProxy.listen(new InetSocketAddress("127.0.0.1", 0));
        routeTo(0, 1, 2);
        client = DynamoDbClients.of(URI.create("http://" + text(pool.addresses().getFirst())));
    }

    @AfterEach
    void stopInstances() {
        instances.forEach(ChildProcess::kill);
    }

    @AfterAll
    static void stop() {
        client.close();
        service.close();
        pool.close();
    }

    @Test
    void shouldLoseNothingIfAJavaHandlerReportsAFailureThrowsOrTimesOut() throws IOException {
        TriggeredTable table = table("failing").declare("\"timeoutSeconds\": 2");
        table.writeAll();
        awaitFailure(table, "no instance of the function is connected");
        ChildProcess instance = startJava(table, table.token());

        table.writeFault("report");
        table.writeFault("throw");
        table.awaitProcessedInOrder();
        table.writeFault("hang");
        table.awaitFault("hang");
        ChildProcess second = startJava(table, table.token());
        table.awaitProcessedInOrder();
        second.kill();
        Files.createFile(table.directory().resolve("resume"));
        table.writeAll();

        table.awaitProcessedInOrder();
        assertThat(instance.isAlive()).as("survives its late response").isTrue();
        assertThat(log(table))
                .contains("arn:aws:lambda:us-east-1:000000000000:function:billing handled"
                        + " arn:aws:dynamodb:us-east-1:000000000000:table/failing/stream/");
        assertThat(memberLogs()).doesNotContain(table.token(), "confidential");
    }

    @Test
    void shouldRetryTheBatchOfAKilledInstanceBeforeItsTimeoutAndDenyAWrongToken() throws IOException {
        TriggeredTable table = table("killed").declare("\"timeoutSeconds\": 900, \"parallelizationFactor\": 2");
        table.writeFault("hang");
        awaitFailure(table, "no instance of the function is connected");
        String wrongToken = TriggeredTable.tokenOf("wrong");
        ChildProcess denied = startJava(table, wrongToken);
        assertThat(denied.awaitExit(PATIENCE)).isTrue();
        assertThat(log(table)).contains("403");
        assertThat(table.processed()).isEmpty();

        ChildProcess killed = startJava(table, table.token());
        table.awaitFault("hang");
        startJava(table, table.token());
        killed.kill();

        table.awaitProcessedInOrder();
        assertThat(memberLogs()).doesNotContain(table.token(), wrongToken);
    }

    /** AWS's client for Node.js takes minutes to compile, so this test uses the example's minimal runtime. */
    @SystemTest
    @Test
    void shouldResumeAtTheFailuresThatPowertoolsReports() throws IOException {
        ExternalCommand.require("Powertools for AWS Lambda", JavaScript.isInstalled());
        TriggeredTable table = table("powertools").declare("\"timeoutSeconds\": 60");
        String script = "(await import('%s')).serve((await import('%s')).handler)"
                .formatted(
                        PROJECT.example("apps/serverless/runtime.mjs").toUri(),
                        JavaScript.script("powertools.mjs").toUri());

        runPowertools(
                table,
                List.of("node", "--input-type=module", "--eval", script),
                Map.of(RUNTIME_API, text(service.address()) + "/" + table.token() + ":80"));
    }

    /** Needs {@code aws-lambda-ric} on the PATH, and the permission to listen on port 80. */
    @SystemTest
    @Slow
    @Test
    void shouldServeTheRuntimeInterfaceClientForNodeJs() throws IOException {
        ExternalCommand.require("Powertools for AWS Lambda", JavaScript.isInstalled());
        ExternalCommand.require("the npm package aws-lambda-ric", ExternalCommand.isInstalled("aws-lambda-ric"));
        TriggeredTable table = table("nodejs").declare("\"timeoutSeconds\": 900");
        String host = pool.lambdaAddress(0).getHostString();
        Map<String, String> environment = new HashMap<>(Map.of(RUNTIME_API, host + "/" + table.token() + ":80"));
        environment.put(
                "LAMBDA_TASK_ROOT",
                JavaScript.script("powertools.mjs").getParent().toString());
        Stream.of("FUNCTION_NAME", "FUNCTION_VERSION", "FUNCTION_MEMORY_SIZE", "LOG_GROUP_NAME", "LOG_STREAM_NAME")
                .forEach(name -> environment.put("AWS_LAMBDA_" + name, "1"));
        environment.put("_HANDLER", "powertools.handler");
        List<String> command = List.of("aws-lambda-ric");

        try (ServiceProxy defaultPort = ServiceProxy.listen(new InetSocketAddress(host, 80))) {
            defaultPort.balanceOver(List.of(pool.lambdaAddress(1), pool.lambdaAddress(2)));
            runPowertools(table, command, environment);
            table.writeFault("exit");
            assertThat(instances.getLast().awaitExit(PATIENCE)).isTrue();
            instances.add(ChildProcess.start(command, environment, table.directory(), logFile(table)));

            table.awaitProcessedInOrder();
        }
    }

    /** Starts the function only after the writes, so that the failure is in the middle of a batch. */
    private void runPowertools(TriggeredTable table, List<String> command, Map<String, String> environment)
            throws IOException {
        table.writeAll();
        table.writeFault("throw");
        awaitFailure(table, "no instance of the function is connected");

        instances.add(ChildProcess.start(command, environment, table.directory(), logFile(table)));

        table.awaitProcessedInOrder();
        assertThat(table.directory().resolve("throw")).exists();
        assertThat(table.processed().get("item-0"))
                .as("no retry before the failure")
                .containsExactly(1, 2, 3);
    }

    @Slow
    @Test
    void shouldKeepAnInstanceRunningWhileMembersRestartAndLoseNothingWhenOneIsKilled() throws IOException {
        TriggeredTable table = table("restarts").declare("\"timeoutSeconds\": 5");
        table.writeAll();
        awaitFailure(table, "no instance of the function is connected");
        routeTo(1);
        ChildProcess instance = startJava(table, table.token());
        table.awaitProcessedInOrder();

        for (int member : List.of(1, 2)) {
            routeTo(3 - member);
            restart(member);
            table.writeAll();
            table.awaitProcessedInOrder();
            assertThat(instance.isAlive()).isTrue();
        }
        table.writeFault("pause");
        table.awaitFault("pause");
        routeTo(0, 2);
        pool.kill(1);
        table.writeAll();
        Files.createFile(table.directory().resolve("resume"));
        table.writeAll();

        restart(1);
        routeTo(0, 1, 2);
        table.awaitProcessedInOrder();
    }

    private static void restart(int member) {
        pool.restart(member, PROJECT, PROJECT.fastStartOptions());
        pool.awaitReady(member);
    }

    private static TriggeredTable table(String name) throws IOException {
        return new TriggeredTable(pool, client, name, directory);
    }

    private static void awaitFailure(TriggeredTable table, String reason) {
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(table.sink().path("lastFailure").asText()).contains(reason));
    }

    /** Runs {@link OrderHandler} with AWS's runtime interface client for Java. */
    private ChildProcess startJava(TriggeredTable table, String token) {
        List<String> arguments = List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-D" + NATIVE_LIBRARY + "=" + extractNativeLibrary(table.directory()),
                "-cp",
                Applications.classPath(),
                AWSLambda.class.getName(),
                OrderHandler.class.getName() + "::handleRequest");
        instances.add(ChildProcess.startJava(
                arguments,
                Map.of(RUNTIME_API, text(service.address()) + "/" + token + ":80"),
                table.directory(),
                logFile(table)));
        return instances.getLast();
    }

    /** The client would extract its library to a fixed path in /tmp, where another user's copy may be. */
    private static Path extractNativeLibrary(Path into) {
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "aarch_64" : "x86_64";
        Path library = into.resolve("libaws-lambda-jni.linux-" + architecture + ".so");
        try (InputStream content = AWSLambda.class.getResourceAsStream("/jni/" + library.getFileName())) {
            if (!Files.exists(library)) {
                Files.copy(content, library);
            }
            return library.toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void routeTo(int... members) {
        service.balanceOver(IntStream.of(members).mapToObj(pool::lambdaAddress).toList());
    }

    private static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }

    private static Path logFile(TriggeredTable table) {
        return table.directory().resolve("function.log");
    }

    private static String log(TriggeredTable table) throws IOException {
        return Files.readString(logFile(table));
    }

    private static String memberLogs() {
        return pool.log(0) + pool.log(1) + pool.log(2);
    }
}
