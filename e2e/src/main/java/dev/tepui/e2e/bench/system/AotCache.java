package dev.tepui.e2e.bench.system;

import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Creates the AOT cache of the storage node, as the build of its image does. */
final class AotCache {
    private static final Duration TRAINED_WITHIN = Duration.ofMinutes(5);

    private AotCache() {}

    /** Runs the training for about a minute and returns the JVM options that use its cache. */
    static List<String> train(ProjectFiles project, Path work) {
        try {
            Files.createDirectories(work);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Path cache = work.resolve("storage-node.aot");
        Path log = work.resolve("training.log");
        List<String> arguments = new ArrayList<>(project.storageNodeOptions());
        arguments.addAll(List.of(
                "@" + project.root().resolve("storage-node/training.options"),
                "-XX:AOTCacheOutput=" + cache,
                "-cp",
                project.storageNodeClassPath(),
                "dev.tepui.storage.node.training.TrainingRun",
                work.resolve("training").toString()));
        ChildProcess training = ChildProcess.startJava(arguments, project.storageNodeEnvironment(), work, log);
        if (!training.awaitExit(TRAINED_WITHIN) || training.exitCode() != 0) {
            training.kill();
            throw new IllegalStateException("the training run for the AOT cache failed; see " + log);
        }
        // A cache that cannot be used fails the start, instead of distorting the results.
        return List.of("-XX:AOTCache=" + cache, "-XX:AOTMode=on");
    }
}
