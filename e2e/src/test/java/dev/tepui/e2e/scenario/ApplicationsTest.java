package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.application.Applications;
import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.application.Python;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Starts each application in examples/apps with its single command against an existing pool, and checks its output. */
@SystemTest
class ApplicationsTest {
    private static final Path APPLICATIONS = ProjectFiles.find().example("apps");
    /** Applications without local dependencies run here, where they can find the project's scripts. */
    private static final Path ANYWHERE = ProjectFiles.find().root().resolve("target");

    private static final Pattern LINE_OF_BOARD = Pattern.compile("(?m)^ +\\d+\\. [-\\w]+ +(\\d+) ▇+$");

    @ClusterTest
    void shouldShowTheTopTenAndTheRankOfAPlayer(TestCluster cluster) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());

        String reported = run(cluster, "leaderboard", JavaScript.DIRECTORY, Map.of(), "grace");

        assertThat(reported).containsPattern("grace scores \\d+.*: rank \\d+");
        assertThat(LINE_OF_BOARD.matcher(reported).results().map(line -> Integer.valueOf(line.group(1))))
                .hasSize(10)
                .isSortedAccordingTo(Comparator.reverseOrder());
    }

    @ClusterTest
    void shouldReturnTheNearestPagesForAQuestion(TestCluster cluster) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());

        String reported = run(cluster, "answers", JavaScript.DIRECTORY, Map.of());

        assertThat(reported)
                .containsPattern("forgot my password.*\\n +0\\.\\d+ +account +Forgotten password")
                .containsPattern(
                        "only about payment.*\\n.* payment +Invoice with another address.*(\\n.* payment .*){2}");
    }

    @ClusterTest
    void shouldNeitherSellTwiceNorOversell(TestCluster cluster) throws IOException {
        Optional<String> python = Python.find();
        ExternalCommand.require("the AWS SDK for Python", python.isPresent());
        String path = Path.of(python.orElseThrow()).getParent() + ":" + System.getenv("PATH");

        String reported = run(cluster, "cart", ANYWHERE, Map.of("PATH", path), "12");

        assertThat(reported)
                .contains("It is one order: the shop has 1 tea and 5 mugs left.")
                .contains("The order is rejected: the shop has 1 tea at 4.50.")
                .contains("12 customers want a mug at the same time: 5 get one, 0 mugs left");
    }

    @ClusterTest
    void shouldRaiseAnAlarmForEachReadingThatIsTooHigh(TestCluster cluster) throws IOException {
        String reported = run(cluster, "iot", ANYWHERE, Map.of("CLASSPATH", Applications.classPath()), "3");

        assertThat(reported.lines().filter(line -> line.startsWith("ALARM")))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("ALARM  oven-1  251 "),
                        second -> assertThat(second).startsWith("ALARM  oven-1  258 "));
        assertThat(reported).contains("A test reading, to be kept for a second, has expired.");
    }

    @ClusterTest
    void shouldCountEachVoteOnceDespiteLostResponses(TestCluster cluster) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());

        String reported = run(cluster, "serverless", JavaScript.DIRECTORY, Map.of());

        assertThat(reported).containsPattern("(?m)^[1-9]\\d* were redelivered").contains("120 votes are counted.");
    }

    /**
     * Runs an application as documented, and removes its tables.
     *
     * @param beside the directory in which a copy runs; below a directory that has its language's SDK, it need not
     *     install the SDK
     * @param environment variables in addition to those that every application gets
     * @return the application's output
     */
    private static String run(
            TestCluster cluster, String name, Path beside, Map<String, String> environment, String... arguments)
            throws IOException {
        ExternalCommand.require("kubectl", ExternalCommand.isInstalled("kubectl"));
        Path copies = beside.resolve("apps");
        DirectoryTree.delete(copies);
        copy(APPLICATIONS.resolve("prepare"), copies.resolve("prepare"));
        copy(APPLICATIONS.resolve(name), copies.resolve(name));
        Map<String, String> variables = new HashMap<>(variables(cluster, copies));
        variables.putAll(environment);
        ExternalCommand application =
                new ExternalCommand(copies.resolve(name).resolve("run").toString(), variables, copies);
        try {
            String reported = application.run(List.of(arguments)).ok().text();
            System.out.println(reported);
            return reported;
        } finally {
            ExamplesTest.objects(APPLICATIONS.resolve(name).resolve("table.yaml"))
                    .forEach(cluster::remove);
        }
    }

    /** The variables that {@code make up} provides, for the test pool and namespace. */
    private static Map<String, String> variables(TestCluster cluster, Path directory) throws IOException {
        // kubectl reads both files, and takes the context from the first.
        Path context = Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                contexts: [{name: e2e, context: {cluster: tepui, user: developer, namespace: %s}}]
                current-context: e2e
                """.formatted(TestCluster.NAMESPACE));
        String endpoint = cluster.endpoint().toString();
        return Map.of(
                "KUBECONFIG",
                context + ":" + cluster.kubeconfig(),
                "AWS_ENDPOINT_URL_DYNAMODB",
                endpoint,
                "AWS_ENDPOINT_URL_DYNAMODB_STREAMS",
                endpoint,
                "AWS_REGION",
                "us-east-1",
                "AWS_DEFAULT_REGION",
                "us-east-1",
                "AWS_ACCESS_KEY_ID",
                DynamoDbClients.KEY_ID,
                "AWS_SECRET_ACCESS_KEY",
                DynamoDbClients.KEY_SECRET);
    }

    /** Copies a file or a directory tree, and creates the target's parent directory. */
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
