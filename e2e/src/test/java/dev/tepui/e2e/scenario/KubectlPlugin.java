package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.process.ExternalCommand.Output;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;

/**
 * Runs {@code kubectl tepui} as a process, in a scratch directory. The system property {@code tepui.plugin.directory}
 * specifies the directory with {@code kubectl-tepui}, such as {@code bin} of a release archive. It defaults to
 * {@code cli/target}, where this class writes a launcher for the classes of this checkout.
 */
final class KubectlPlugin {
    private final RealCluster cluster;
    private final String namespace;
    private final Path scratch;
    private final Path binaries;

    KubectlPlugin(RealCluster cluster, String namespace, Path scratch) throws IOException {
        this.cluster = cluster;
        this.namespace = namespace;
        this.scratch = scratch;
        String directory = System.getProperty("tepui.plugin.directory");
        this.binaries = directory == null ? writeLauncher() : Path.of(directory).toAbsolutePath();
        assertThat(binaries.resolve("kubectl-tepui")).isExecutable();
    }

    private static Path writeLauncher() throws IOException {
        Path target = ProjectFiles.find().root().resolve("cli/target");
        assertThat(target.resolve("lib")).as("built by mvn package").isDirectory();
        Path launcher = Files.writeString(
                target.resolve("kubectl-tepui"), """
                #!/bin/sh
                exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
                -cp '%2$s/classes:%2$s/lib/*' dev.tepui.cli.Tepui "$@"
                """.formatted(System.getProperty("java.home"), target));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        return target;
    }

    /** Runs a command of the plugin in the test's namespace. */
    Output run(String arguments) {
        return shell("kubectl tepui -n " + namespace + " " + arguments);
    }

    /** Runs a command of the plugin, and types a line. */
    Output type(String line, String arguments) {
        return shell("echo '" + line + "' | kubectl tepui -n " + namespace + " " + arguments);
    }

    /** Runs a script with the plugin on the PATH. */
    Output shell(String script) {
        long began = System.nanoTime();
        String text = cluster.run("""
                cd '%s'; export PATH='%s':$PWD:$PATH
                set +e; (set -e; %s
                ); printf '\\n%%s' $?
                """.formatted(scratch, binaries, script));
        int end = text.lastIndexOf('\n');
        Output output = new Output(Integer.parseInt(text.substring(end + 1)), text.substring(0, end));
        System.out.printf(
                "$ %s%n%s(exit code %d after %s)%n",
                script, output.text(), output.code(), Duration.ofNanos(System.nanoTime() - began));
        return output;
    }
}
