package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedAccount;
import dev.tepui.storage.simulation.cluster.SinkHandler;
import dev.tepui.storage.simulation.cluster.SinkReceiver;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which batches a function receives, and when. */
@IntegrationTest
class FunctionBatchesTest {
    private static final String SINK = "'name': 'function', 'function': {}, 'credentialsSecretName': 'function'";
    private static final String RETRIES = ", 'deadLetterUrl': 'http://function/letters', 'maximumRetryAttempts': ";
    private static final String SNAPSHOT = ", 'initialSnapshot': true";

    @TempDir
    private Path directory;

    private SinkTable table;
    private SinkHandler handler;

    @Test
    void shouldResumeAtTheReportedFailureAndDeadLetterOnlyThatRecord() {
        run(() -> {
            handler.reportFailures();
            start(RETRIES + "2, 'functionResponseTypes': ['ReportBatchItemFailures']");

            table.putAndWait("abXcd", 10_000);

            assertThat(batches()).containsExactly("abXcd", "Xcd", "Xcd", "cd");
            assertThat(deadLetters()).isEqualTo("X");
        });
    }

    @Test
    void shouldDeadLetterTheWholeBatchAfterItsRetries() {
        run(() -> {
            start(RETRIES + 1);

            table.putAndWait("abXc", 5_000);

            assertThat(batches()).containsExactly("abXc", "abXc");
            assertThat(deadLetters()).isEqualTo("abXc");
        });
    }

    @Test
    void shouldBisectDeadLettersThatAreTooLarge() {
        run(() -> {
            start(RETRIES + 0);
            handler.limitEvents(2);

            table.putAndWait("abXcd", 5_000);

            assertThat(batches()).containsExactly("abXcd");
            assertThat(deadLetters()).isEqualTo("abXcd");
        });
    }

    @Test
    void shouldBisectWithoutUsingRetries() {
        run(() -> {
            start(RETRIES + "1, 'bisectBatchOnFunctionError': true");

            table.putAndWait("abXc", 10_000);

            assertThat(batches()).containsExactly("abXc", "ab", "Xc", "X", "X", "c");
            assertThat(deadLetters()).isEqualTo("X");
        });
    }

    @Test
    void shouldUseNoRetriesWhileNoInstanceIsConnected() {
        run(() -> {
            table.declare(SINK + RETRIES + 0);
            table.putAndWait("ab", 20_000);

            connectAndWait();

            assertThat(batches()).containsExactly("ab");
            assertThat(deadLetters()).isEmpty();
        });
    }

    @Test
    void shouldNotRepeatOtherPartitionKeysWhileOneIsStuck() {
        run(() -> {
            start(", 'batchSize': 50, 'parallelizationFactor': 10, 'maximumBatchingWindowInSeconds': 1");

            table.write("stuck", "X", "");
            IntStream.range(0, 40).forEach(each -> table.write("p" + each, "a", ""));
            table.world.loop().pause(15_000);

            assertThat(handler.records()).doesNotHaveDuplicates().hasSizeGreaterThan(30);
            assertThat(table.status("function").get("oldestSeconds").asInt()).isGreaterThan(10);
        });
    }

    @Test
    void shouldSendABatchWhenItIsFullOrItsWindowEnds() {
        run(() -> {
            start(", 'batchSize': 4, 'maximumBatchingWindowInSeconds': 5");

            table.putAndWait("ab", 2_000);
            table.putAndWait("c", 2_500);
            assertThat(batches()).isEmpty();
            table.world.loop().pause(1_000);
            assertThat(batches()).containsExactly("abc");

            table.putAndWait("de", 1_000);
            table.putAndWait("fgh", 1_000);
            assertThat(batches()).containsExactly("abc", "defg");
            table.world.loop().pause(5_000);
            assertThat(batches()).containsExactly("abc", "defg", "h");
        });
    }

    /** A control character takes six bytes in JSON, and an event may have 6 MiB. */
    @Test
    void shouldKeepEventsWithinLambdasPayloadLimit() {
        run(() -> {
            start(", 'maximumBatchingWindowInSeconds': 1");

            IntStream.range(0, 5).forEach(each -> table.write("p", "s" + each, "\\u0001".repeat(300_000)));
            table.world.loop().pause(5_000);

            assertThat(handler.invocations()).extracting(List::size).containsExactly(3, 2);
        });
    }

    @Test
    void shouldCompleteASnapshotAlthoughChangesAreAlwaysPending() {
        run(() -> {
            IntStream.range(0, 20).forEach(each -> table.write("p", "s" + each, "x".repeat(100_000)));
            start(SNAPSHOT + ", 'batchSize': 1");

            for (int write = 0;
                    !table.status("function").at("/snapshot/completed").asBoolean();
                    write++) {
                assertThat(write).isLessThan(1_000);
                table.putAndWait("abcdefgh", 0);
            }
        });
    }

    @Test
    void shouldNeverDropTheItemsOfASnapshotForTheirAge() {
        run(() -> {
            table.putAndWait("a", 0);
            table.declare(SINK + SNAPSHOT + ", 'maximumRecordAgeInSeconds': 60");
            table.putAndWait("b", 1_000);
            table.world.loop().leap(Duration.ofSeconds(90));
            table.world.loop().pause(10_000);

            connectAndWait();

            assertThat(batches().getFirst()).startsWith("a");
        });
    }

    @Test
    void shouldIgnoreASnapshotThatIsRequestedForAnExistingSink() {
        run(() -> {
            table.putAndWait("a", 0);
            start("");

            table.declare(SINK + SNAPSHOT);
            // A record that is written while the delivery is being replaced may be repeated.
            table.world.loop().pause(1_000);
            table.putAndWait("b", 1_000);

            assertThat(batches()).containsExactly("b");
        });
    }

    @Test
    void shouldStartAtTheTrimHorizonOfTheStream() {
        run(() -> {
            table.putAndWait("a", 0);
            table.world.loop().leap(Duration.ofHours(25));
            table.world.loop().pause(10_000);
            table.putAndWait("b", 0);

            start(", 'startingPosition': 'TRIM_HORIZON'");
            table.putAndWait("c", 1_000);

            assertThat(SinkTable.names(handler.records())).isEqualTo("bc");
        });
    }

    @Test
    void shouldSendOnlyTheRecordsThatMatchAFilter() {
        run(() -> {
            start(", 'filterCriteria': {'filters': [{'pattern': '{\\'eventName\\': [\\'MODIFY\\']}'}]}");

            table.putAndWait("ab", 0);
            table.write("p", "b", "changed");
            table.world.loop().pause(1_000);

            assertThat(batches()).containsExactly("b");
        });
    }

    private void run(Runnable script) {
        Scripts.run(directory, new Setup(1, Map.of()), world -> {
            table = new SinkTable(
                    world, "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_IMAGE'}");
            handler = table.handler(SinkReceiver.FUNCTION);
            script.run();
        });
    }

    private void start(String members) {
        table.world.startFunction(SimulatedAccount.OWNER);
        table.declare(SINK + members);
    }

    private void connectAndWait() {
        table.world.startFunction(SimulatedAccount.OWNER);
        table.world.await("an invocation", () -> !batches().isEmpty());
    }

    private List<String> batches() {
        return handler.invocations().stream().map(SinkTable::names).toList();
    }

    private String deadLetters() {
        return SinkTable.names(handler.deadLetters());
    }
}
