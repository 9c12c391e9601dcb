package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.application.Applications;
import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.cluster.LocalClusterOptions;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides a test with a local cluster that later tests reuse, because starting a cluster takes longer than most tests.
 * The directory of each cluster is printed and kept, so that you can read the logs of a failed test.
 */
final class SharedCluster implements ParameterResolver {
    private static final FixturePool<Running> CLUSTERS = new FixturePool<>(SharedCluster::start);

    private record Running(LocalCluster cluster, TestCluster fixture) implements AutoCloseable {
        @Override
        public void close() {
            cluster.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return CLUSTERS.lease(context).fixture();
    }

    private static Running start() {
        try {
            Path directory = Files.createTempDirectory("tepui-e2e");
            System.out.println("end-to-end tests: data and logs of the local cluster are in " + directory);
            LocalCluster cluster = LocalCluster.start(
                    LocalClusterOptions.product(directory, ProjectFiles.find()).with(Applications.images()));
            return prepare(cluster);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops a cluster that does not become ready. It would otherwise take CPU time from all later tests. */
    private static Running prepare(LocalCluster cluster) {
        try {
            TestCluster scenario = new TestCluster(cluster);
            // A new pool becomes ready at version 1, and rejects newer features until it has raised its version.
            await("the pool has raised its version")
                    .atMost(Duration.ofMinutes(2))
                    .until(
                            () -> scenario.pool(TestCluster.POOL).<Integer>get("status", "version", "current"),
                            version -> version != null && version > 1);
            return new Running(cluster, scenario);
        } catch (RuntimeException | AssertionError failure) {
            cluster.close();
            throw failure;
        }
    }
}
