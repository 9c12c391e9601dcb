package dev.tepui.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.view.HotKeysScreen;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "top",
        description = {
            "Shows the most accessed and most throttled keys of a table.",
            "The Table needs spec.contributorInsights, and the credentials must allow reading its items."
        })
final class TopCommand extends ClusterCommand {
    @Parameters(paramLabel = TABLE, description = TABLE_HELP)
    private String name;

    @Option(names = "--index", paramLabel = "NAME", description = "Shows the keys of this global secondary index.")
    private String index;

    @Option(names = "--limit", paramLabel = "COUNT", description = "The most keys to show in each list.")
    private Integer limit;

    @Mixin
    private CredentialOptions credentials;

    @Override
    void validate() {
        require(credentials.isUnambiguous(), CredentialOptions.CONFLICT);
        require(limit == null || limit > 0, "The limit must be at least 1");
    }

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException, InterruptedException {
        ObjectNode request = TableApi.request();
        if (index != null) {
            request.put("IndexName", index);
        }
        if (limit != null) {
            request.put("Limit", limit);
        }
        return TableApi.use(cluster, terminal, cluster.table(name), credentials, api -> {
            JsonNode keys = api.call("DescribeHotKeys", request);
            terminal.result(keys, HotKeysScreen.of(keys));
            return ExitCode.OK;
        });
    }
}
