package dev.tepui.cli.command;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.kubernetes.SlowRequestReader;
import dev.tepui.cli.view.SlowRequest;
import dev.tepui.cli.view.SlowRequestsScreen;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "slow", description = "Shows the recent slow requests of all members, by table and phase.")
final class SlowCommand extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = POOL, description = POOL_HELP)
    private String name;

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            defaultValue = "15m",
            description = "The period. Defaults to 15m.")
    private Duration since;

    @Override
    int run(Cluster cluster, Terminal terminal) {
        List<Pod> members = cluster.members(cluster.pool(name));
        List<String> problems = new ArrayList<>();
        List<SlowRequest> records = SlowRequestReader.read(cluster, members, since, problems::add);
        if (problems.size() == members.size()) {
            throw new CommandException(members.isEmpty() ? "The pool has no pods." : problems.getFirst());
        }
        problems.forEach(problem -> terminal.note("warning: " + problem));
        terminal.result(Map.of("records", records, "problems", problems), SlowRequestsScreen.of(records));
        return ExitCode.OK;
    }
}
