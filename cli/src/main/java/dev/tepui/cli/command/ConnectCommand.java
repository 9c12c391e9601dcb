package dev.tepui.cli.command;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.failure.FailureText;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.kubernetes.Credentials;
import dev.tepui.cli.kubernetes.PoolApi;
import dev.tepui.cli.kubernetes.PoolRoute;
import dev.tepui.cli.kubernetes.Tunnel;
import dev.tepui.cli.view.ClientEnvironment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "connect",
        customSynopsis = "tepui connect [OPTIONS] [POOL] [-- COMMAND [ARGUMENT...]]",
        description = {
            "Forwards a local port to a pool, with the AWS variables for it.",
            "With a command, runs it with the variables and exits with its exit code. Otherwise prints the"
                    + " variables, and forwards until you press Ctrl+C."
        },
        footer = "%nExample:%n  kubectl tepui connect -- aws dynamodb list-tables")
final class ConnectCommand extends ClusterCommand {
    private static final int PORT_MAX = 65_535;

    /** The pool, if any, and then the command. */
    @Parameters(paramLabel = POOL, hideParamSyntax = true, description = POOL_HELP)
    private List<String> words = new ArrayList<>();

    @Option(names = "--port", paramLabel = "PORT", description = "The local port. Defaults to any free port.")
    private int port;

    @Option(names = "--read-only", description = "Starts a session of one hour that cannot change anything.")
    private boolean readOnly;

    @Mixin
    private CredentialOptions credentials;

    @Override
    void validate() {
        require(credentials.isUnambiguous(), CredentialOptions.CONFLICT);
        require(port >= 0 && port <= PORT_MAX, "The port must be between 0 and " + PORT_MAX);
        require(words.size() - command().size() <= 1, "Specify at most one pool, and put -- before a command");
    }

    private List<String> command() {
        List<String> all = spec().root().commandLine().getParseResult().originalArgs();
        return all.contains("--") ? all.subList(all.indexOf("--") + 1, all.size()) : List.of();
    }

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException, InterruptedException {
        String name = words.size() > command().size() ? words.getFirst() : null;
        try (PoolRoute pool = PoolRoute.open(cluster, name, terminal::note);
                Tunnel tunnel = Tunnel.open(cluster, pool, port, warning -> terminal.note("warning: " + warning))) {
            PoolApi api = new PoolApi(tunnel.endpoint(), pool.region());
            Credentials own = credentials.obtain(cluster, pool, api);
            Credentials key = readOnly ? own.readOnly(api) : own;
            ClientEnvironment environment = ClientEnvironment.of(
                    api.endpoint(), api.region(), key.accessKeyId(), key.secretAccessKey(), key.sessionToken());
            if (!command().isEmpty()) {
                return runCommand(environment);
            }
            terminal.result(environment.variables(), environment.script());
            terminal.note("Forwarding " + api.endpoint() + ". Set these variables in another shell. Ctrl+C stops.");
            tunnel.awaitEnd();
            return ExitCode.FAILED;
        }
    }

    private int runCommand(ClientEnvironment environment) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command()).inheritIO();
        environment.applyTo(builder.environment());
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new CommandException("Cannot run " + command().getFirst() + ": "
                    + FailureText.of(e).strip());
        }
        // The tunnel ends with this process, so the command must not outlive it.
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        return process.waitFor();
    }
}
