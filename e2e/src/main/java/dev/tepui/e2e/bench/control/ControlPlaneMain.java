package dev.tepui.e2e.bench.control;

import dev.tepui.e2e.bench.chart.ResultFiles;
import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.cluster.LocalClusterOptions;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The entry point of {@code make bench SIZE=control-plane}; prints the results as Markdown. The arguments are the
 * project directory and the name of a {@link Scale}.
 */
public final class ControlPlaneMain {
    private ControlPlaneMain() {}

    /** Runs the benchmark. It fails if a resource does not reach its expected state, but not because of slowness. */
    public static void main(String[] arguments) throws IOException {
        ProjectFiles project = new ProjectFiles(Path.of(arguments[0]).toAbsolutePath());
        ResultFiles.publish(project, arguments[1], run(project, Scale.named(arguments[1])));
        // HTTP client threads would otherwise delay the exit.
        System.exit(0);
    }

    static String run(ProjectFiles project, Scale scale) throws IOException {
        Path work = Files.createTempDirectory("tepui-bench");
        String report;
        try {
            report = measure(project, scale, work);
        } catch (IOException | RuntimeException e) {
            System.err.println("The benchmark failed. Its logs are in " + work);
            throw e;
        }
        DirectoryTree.delete(work);
        return report;
    }

    private static String measure(ProjectFiles project, Scale scale, Path work) throws IOException {
        if (scale.hasRealMembers()) {
            try (LocalCluster cluster =
                    LocalCluster.start(LocalClusterOptions.product(work, project), scale.refresh())) {
                return new ManyTables(cluster, scale).run();
            }
        }
        try (FakeCluster cluster = new FakeCluster(project, work, scale)) {
            return new ControlPlane(cluster, scale).run();
        }
    }
}
