package dev.tepui.cli.command;

import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.view.KeptScreen;
import dev.tepui.crd.kept.KeptList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(name = "kept", description = "Lists the deleted data that can still be brought back, and until when.")
final class KeptCommand extends ClusterCommand {
    @Override
    int run(Cluster cluster, Terminal terminal) {
        List<KeptList> pools = cluster.kept(entry -> true);
        String text = KeptScreen.of(pools);
        terminal.result(
                Map.of("pools", pools),
                text.isEmpty() ? "Nothing is kept for the namespace " + cluster.namespace() + "." : text);
        return ExitCode.OK;
    }
}
