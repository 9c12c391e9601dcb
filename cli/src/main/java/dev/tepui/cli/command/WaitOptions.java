package dev.tepui.cli.command;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.Progress;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The flags of commands that start an operation and wait for it. */
final class WaitOptions {
    @Option(names = "--no-wait", description = "Returns as soon as the operation has been requested.")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "1h",
            description = "How long to wait. The operation continues afterwards. Defaults to ${DEFAULT-VALUE}.")
    private Duration timeout;

    Duration timeout() {
        return timeout;
    }

    boolean isSkipped() {
        return noWait;
    }

    /** Shows the progress until the operation has ended, and returns the resource at that time. */
    <T extends HasMetadata> T follow(Cluster cluster, Terminal terminal, T resource, Function<T, Progress> progressOf) {
        try {
            return cluster.await(
                    resource,
                    state -> {
                        Progress progress = progressOf.apply(state);
                        if (progress.state() == Progress.State.RUNNING || progress.state() == Progress.State.DONE) {
                            terminal.progress(progress.line());
                        }
                        return progress.state() != Progress.State.RUNNING;
                    },
                    timeout,
                    "Stopped waiting, but the request stays in effect. Check it with: "
                            + kubectl("describe", resource));
        } finally {
            terminal.endProgress();
        }
    }

    /** The kubectl command that applies a verb to one of Tepui's resources. */
    static String kubectl(String verb, HasMetadata resource) {
        return Shell.command(
                "kubectl",
                verb,
                "--namespace",
                resource.getMetadata().getNamespace(),
                resource.getKind().toLowerCase(Locale.ROOT) + ".tepui.dev/" + Names.of(resource));
    }
}
