package dev.tepui.junit;

import static dev.tepui.junit.TepuiExtensionTest.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.Slow;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Runs the nested classes in their own JUnit engine, and checks what their author would see. */
class TestRunTest {
    @Test
    void shouldIsolateTestsInAParallelRun() {
        EngineExecutionResults results = run(
                Map.of(
                        "junit.jupiter.execution.parallel.enabled", "true",
                        "junit.jupiter.execution.parallel.mode.default", "concurrent",
                        "junit.jupiter.execution.parallel.config.strategy", "fixed",
                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "4"),
                Writer.class,
                InheritingWriter.class);

        assertThat(failures(results)).isEmpty();
        assertThat(results.testEvents().succeeded().count()).isEqualTo(4);
    }

    @Test
    void shouldReportTheErrorOfTheServerForAMissingManifest() {
        assertThat(failures(run(Map.of(), MissingManifest.class)))
                .singleElement()
                .asString()
                .contains("did not become ready", "It exited with code", "missing.yaml");
    }

    @Slow
    @Test
    void shouldFailTheTestDuringWhichTheServerExitsAndStartAnotherForTheNextClass() {
        assertThat(failures(run(Map.of(), Crash.class)))
                .singleElement()
                .asString()
                .contains("stopped unexpectedly", "It exited with code", "Tepui is serving at");

        assertThat(run(Map.of(), WithoutManifests.class)
                        .testEvents()
                        .succeeded()
                        .count())
                .isOne();
    }

    @Test
    void shouldRunTheConfiguredExecutable() {
        assertThat(failures(run(Map.of("tepui.executable", "target/no-tepui"), WithoutManifests.class)))
                .singleElement()
                .asString()
                .startsWith("Cannot run target/no-tepui");
    }

    @Test
    void shouldRejectAnEndpointOfAnotherType() {
        assertThat(failures(run(Map.of(), EndpointAsString.class)))
                .singleElement()
                .asString()
                .contains("Declare the parameter as a java.net.URI");
    }

    private static EngineExecutionResults run(Map<String, String> parameters, Class<?>... classes) {
        return EngineTestKit.engine("junit-jupiter")
                .enableImplicitConfigurationParameters(true)
                .configurationParameters(parameters)
                .selectors(Arrays.stream(classes)
                        .map(DiscoverySelectors::selectClass)
                        .toArray(DiscoverySelector[]::new))
                .execute();
    }

    private static List<String> failures(EngineExecutionResults results) {
        return results.allEvents().failed().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::getMessage)
                .toList();
    }

    @TepuiTest(manifests = ORDERS)
    static class Writer {
        @Test
        void shouldSeeOnlyItsOwnItems(DynamoDbClient client) {
            List<String> ids =
                    Stream.generate(() -> UUID.randomUUID().toString()).limit(5).toList();
            ids.forEach(id -> TepuiExtensionTest.put(client, id));

            assertThat(TepuiExtensionTest.ids(client)).containsExactlyInAnyOrderElementsOf(ids);
        }

        @Test
        void shouldAlsoSeeOnlyItsOwnItems(DynamoDbClient client) {
            shouldSeeOnlyItsOwnItems(client);
        }
    }

    static class InheritingWriter extends Writer {}

    @TepuiTest
    static class WithoutManifests {
        @Test
        void shouldHaveNoTables(DynamoDbClient client) {
            assertThat(client.listTables().tableNames()).isEmpty();
        }
    }

    @TepuiTest(manifests = "missing.yaml")
    static class MissingManifest extends WithoutManifests {}

    @TepuiTest
    static class Crash {
        @Test
        void shouldStopItsServer(ServerProcess server) {
            server.stop();

            assertThat(server.isRunning()).isFalse();
        }

        @RegisterExtension
        static final ParameterResolver SERVER = new TypeBasedParameterResolver<ServerProcess>() {
            @Override
            public ServerProcess resolveParameter(ParameterContext parameter, ExtensionContext context) {
                return TepuiExtension.server(context);
            }
        };
    }

    @TepuiTest(manifests = ORDERS)
    static class EndpointAsString {
        @Test
        void shouldNotRun(@TepuiEndpoint String endpoint) {
            assertThat(endpoint).isNull();
        }
    }
}
