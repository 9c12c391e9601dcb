package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Two teams run an example application and the plugin on the chart's shared pool, and survive the loss of all three
 * namespaces. Each team has permissions only in its own namespace.
 */
class RealSharedPoolTest {
    private static final List<String> TEAMS = List.of("team-red", "team-blue");
    private static final String TABLE = "best-scores";
    private static final String UPGRADE =
            "helm upgrade tepui helm/tepui -n tepui-system --reuse-values --wait --set sharedPool=";

    /** Commands that act on a pool, which a tenant must not do. */
    private static final List<String> OF_POOL =
            List.of("status", "slow", "verify", "replace default-a-0", "recover", "reattach", "report");

    private static final List<String> OF_TABLE = List.of(
            "connect --read-only -- aws dynamodb scan --table-name " + TABLE,
            "top " + TABLE,
            "changes " + TABLE,
            "undo " + TABLE + " --from '2s ago' --to now --dry-run",
            "clone " + TABLE + " --to-namespace staging",
            "backup " + TABLE + " --name nightly",
            "restore " + TABLE + " --backup nightly --to copy",
            "kept",
            "purge table scratch --yes");

    /** Commands that use no pool. */
    private static final List<String> OTHERS = List.of("serve", "migrate", "completion");

    @TempDir
    private Path scratch;

    private RealCluster cluster;

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldKeepTeamsApartAndReturnTheirTablesAfterATotalLoss(RealCluster started) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());
        cluster = started;
        RealDeployment platform = new RealDeployment(cluster, "platform");
        Path manifest = platform.manifests().resolve("shop.yaml");
        Files.writeString(
                manifest,
                Files.readString(manifest)
                        .replace(
                                "  zones:",
                                "  authentication: Required\n  sharing: {namespaceSelector: {}}\n  zones:"));
        cluster.run("cp -r examples/apps/{prepare,leaderboard} %s; ln -s %s/node_modules %1$s"
                .formatted(scratch, JavaScript.DIRECTORY));
        cluster.run(UPGRADE + platform.namespace() + "/default");
        try {
            platform.deploy().close();
            TEAMS.forEach(this::join);
            TEAMS.forEach(this::play);
            List<Object> before =
                    TEAMS.stream().map(team -> contents(team, platform)).toList();
            for (String team : TEAMS) {
                usePlugin(team, platform.namespace());
            }

            cluster.deleteNamespace(platform.namespace());
            platform.deploy().close();
            await("the tenants have their tables on the kept volumes")
                    .atMost(RealPool.PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(TEAMS.stream().map(team -> contents(team, platform)))
                            .isEqualTo(before));

            platform.lose();
            TEAMS.forEach(cluster::deleteNamespace);
            platform.deploy().close();
            TEAMS.forEach(this::join);

            assertThat(TEAMS.stream().map(team -> contents(team, platform))).isEqualTo(before);
            TEAMS.forEach(this::play);
            TEAMS.forEach(cluster::deleteNamespace);
            platform.delete();
        } finally {
            cluster.run(UPGRADE);
        }
    }

    /** Creates a team's namespace, its kubeconfig and its table. */
    private void join(String team) {
        cluster.run("""
                kubectl create namespace %s
                kubectl -n %1$s create serviceaccount team
                kubectl -n %1$s create rolebinding admin --clusterrole admin --serviceaccount %1$s:team
                kubectl config view --flatten --minify >%2$s/%1$s
                export KUBECONFIG=%2$s/%1$s
                kubectl config set-credentials team --token "$(kubectl -n %1$s create token team)"
                kubectl config set-context --current --namespace %1$s --user team
                kubectl apply -f examples/apps/leaderboard/table.yaml
                kubectl wait --for=condition=Ready --timeout=3m -f examples/apps/leaderboard/table.yaml
                """.formatted(team, scratch));
    }

    private String as(String team) {
        return "unset BASH_ENV; export KUBECONFIG=" + scratch.resolve(team) + "; ";
    }

    private String credential(String team, String name) {
        return cluster.run(
                as(team) + "kubectl get secret default-credentials -o jsonpath={.data." + name + "} | base64 -d");
    }

    /** Runs the application with the team's name as the player. The cluster's DNS resolves its usual endpoint. */
    private void play(String team) {
        String address = cluster.run("""
                node -e 'dns.setServers(["10.111.0.1"]); dns.promises.resolve4(process.argv[1]).then(
                  addresses => process.stdout.write(addresses[0]))' default.%s.svc.cluster.local""".formatted(team));
        String variables = Stream.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_REGION")
                .map(name -> name + "=" + credential(team, name))
                .collect(Collectors.joining(" "));
        assertThat(cluster.run(as(team)
                        + "%s AWS_ENDPOINT_URL_DYNAMODB=http://%s:8000 %s/leaderboard/run %s"
                                .formatted(variables, address, scratch, team)))
                .contains(team + " scores");
    }

    /** The table's ARN and items, which include no other team's player. */
    private Object contents(String team, RealDeployment platform) {
        AwsCredentials key = AwsBasicCredentials.create(
                credential(team, "AWS_ACCESS_KEY_ID"), credential(team, "AWS_SECRET_ACCESS_KEY"));
        try (DynamoDbClient client = DynamoDbClients.of(cluster.endpoint(platform.namespace()), key)) {
            var items = client.scan(request -> request.tableName(TABLE).consistentRead(true))
                    .items();
            assertThat(items)
                    .extracting(item -> item.get("player").s())
                    .filteredOn(TEAMS::contains)
                    .containsExactly(team);
            return List.of(
                    client.describeTable(request -> request.tableName(TABLE))
                            .table()
                            .tableArn(),
                    Set.copyOf(items));
        }
    }

    private void usePlugin(String team, String platform) throws IOException {
        KubectlPlugin plugin = new KubectlPlugin(cluster, team, scratch);
        String other = TEAMS.get(1 - TEAMS.indexOf(team));
        cluster.run(as(team) + """
        kubectl patch table.tepui.dev %s --type merge \
                  -p '{"spec": {"contributorInsights": "ENABLED", \
                  "continuousBackups": {"pointInTimeRecoveryEnabled": true}}}'
        kubectl wait --for=jsonpath={.status.observedGeneration}=2 table.tepui.dev/%1$s
                kubectl wait --for=condition=PointInTimeRecoveryAvailable --timeout=3m table.tepui.dev/%1$s
        """.formatted(TABLE));
        plugin.shell(as(team) + """
        kubectl tepui backup %1$s --name scratch
        kubectl tepui restore %1$s --backup scratch --to scratch
        kubectl delete table.tepui.dev/scratch
        """.formatted(TABLE)).ok();
        String help = plugin.shell("kubectl tepui --help")
                .text()
                .split("Commands:")[1]
                .split("\n\n")[0];
        assertThat(Pattern.compile("(?m)^  ([a-z]+) ").matcher(help).results().map(line -> line.group(1)))
                .containsExactlyInAnyOrderElementsOf(Stream.of(OF_POOL, OF_TABLE, OTHERS)
                        .flatMap(List::stream)
                        .map(command -> command.split(" ")[0])
                        .toList());
        for (String command : Stream.concat(OF_POOL.stream(), OF_TABLE.stream()).toList()) {
            boolean isOfPool = OF_POOL.contains(command);
            var own = plugin.shell(as(team) + "kubectl tepui " + command);
            assertThat(own.code()).as(command).isEqualTo(isOfPool ? 1 : 0);
            assertThat(own.text()).doesNotContain(other);
            assertThat(plugin.shell(as(team) + "kubectl tepui -n " + (isOfPool ? platform : other) + " " + command)
                            .code())
                    .as(command)
                    .isEqualTo(1);
        }
    }
}
