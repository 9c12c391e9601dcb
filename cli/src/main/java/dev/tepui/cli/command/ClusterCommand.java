package dev.tepui.cli.command;

import dev.tepui.cli.kubernetes.Cluster;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that works on a Kubernetes cluster. */
abstract class ClusterCommand implements Callable<Integer> {
    static final String POOL = "POOL";
    static final String TABLE = "TABLE";
    static final String POOL_HELP = "The StoragePool. Defaults to the pool 'default', or else the only one.";
    static final String TABLE_HELP = "The name of the Table, or its name in the DynamoDB API.";

    @Spec
    private CommandSpec spec;

    /** Checks the arguments before the cluster is contacted. */
    void validate() {}

    /** Returns the exit code. */
    abstract int run(Cluster cluster, Terminal terminal) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        validate();
        Plugin plugin = (Plugin) spec.root().userObject();
        try (Cluster cluster = plugin.openCluster()) {
            return run(
                    cluster,
                    new Terminal(spec.commandLine().getOut(), spec.commandLine().getErr(), plugin.format()));
        }
    }

    final CommandSpec spec() {
        return spec;
    }

    /** Rejects the arguments with the message unless they are valid. */
    final void require(boolean valid, String message) {
        if (!valid) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
