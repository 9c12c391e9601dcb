package dev.tepui.cli.command;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.failure.FailureText;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.migration.Check;
import dev.tepui.cli.migration.MigrationEstimate;
import dev.tepui.cli.migration.MigrationManifest;
import dev.tepui.cli.migration.ObservedSource;
import dev.tepui.cli.migration.PitrCheck;
import dev.tepui.cli.migration.SourceChecks;
import dev.tepui.cli.migration.SourceClients;
import dev.tepui.cli.migration.SourceCredentials;
import dev.tepui.cli.migration.SourceInspector;
import dev.tepui.crd.v1alpha1.MigrationSource;
import dev.tepui.crd.v1alpha1.PoolReference;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "plan",
        description = {
            "Prints the Table manifest that migrates a source table, checks the source, and estimates time and cost.",
            "It changes nothing. Exits with code 3 if a check fails."
        })
final class MigratePlanCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SOURCE_TABLE", description = "The name of the source table.")
    private String tableName;

    @Option(names = "--region", required = true, paramLabel = "NAME", description = "The region of the source table.")
    private String region;

    @Option(
            names = "--endpoint-url",
            paramLabel = "URL",
            description = "The source's DynamoDB API. Defaults to AWS's endpoint for the region.")
    private URI endpoint;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Uses this AWS profile instead of your default AWS credentials.")
    private String profile;

    @Option(
            names = "--secret",
            paramLabel = "NAME",
            description = "Uses the credentials in this Secret, as the migration will.")
    private String secret;

    @Option(
            names = "--pool",
            paramLabel = "NAME",
            description = "The target StoragePool, or NAMESPACE/NAME. Defaults to 'default'.")
    private String pool;

    @Option(
            names = "--max-read-units",
            paramLabel = "NUMBER",
            description = "The read units per second for the copy. Defaults to 1000, or a quarter of the provisioned"
                    + " units if that is less.")
    private Long readUnits;

    @Override
    public Integer call() {
        validate();
        Plugin plugin = (Plugin) spec.root().userObject();
        String name = MigrationManifest.resourceName(tableName);
        // Members send their own AWS identity only to AWS.
        String secretName = secret == null && endpoint != null ? name + "-source" : secret;
        MigrationSource source =
                new MigrationSource(tableName, region, Objects.toString(endpoint, null), null, secretName);
        SourceCredentials credentials = credentials(plugin, secretName);
        ObservedSource observed;
        try (SourceClients clients = SourceClients.open(source, credentials.provider(), credentials.trust())) {
            observed = SourceInspector.inspect(source, clients);
        }
        Table table = new Table();
        table.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(plugin.namespace())
                .build());
        table.setSpec(MigrationManifest.spec(observed, source, readUnits));
        table.getSpec().poolRef = pool == null ? null : Names.reference(pool);
        table.setStatus(null);
        List<Check> checks = new ArrayList<>(SourceChecks.of(observed, awsOptions()));
        if (observed.continuousBackups() != null) {
            checks.add(checkPitr(plugin));
        }
        checks.add(credentials.check());

        Terminal terminal =
                new Terminal(spec.commandLine().getOut(), spec.commandLine().getErr(), plugin.format());
        terminal.manifest(table);
        terminal.note("Checks:");
        checks.forEach(check -> terminal.note(check.line().indent(2).stripTrailing()));
        terminal.note(MigrationEstimate.of(
                        observed.table(), table.getSpec().migration.copy().maxReadCapacityUnits())
                .stripTrailing());
        return checks.stream().anyMatch(check -> check.result() == Check.Result.FAILED)
                ? ExitCode.UNHEALTHY
                : ExitCode.OK;
    }

    private Check checkPitr(Plugin plugin) {
        String name = Objects.requireNonNullElse(pool, Names.DEFAULT_POOL);
        PoolReference target = Names.reference(name);
        try (Cluster cluster = plugin.openCluster()) {
            return PitrCheck.of(
                    name,
                    cluster.client()
                            .resources(StoragePool.class)
                            .inNamespace(Objects.requireNonNullElse(target.namespace(), cluster.namespace()))
                            .withName(target.name())
                            .get());
        } catch (CommandException | KubernetesClientException failure) {
            return PitrCheck.ofUnreadablePool(name, FailureText.of(failure));
        }
    }

    private SourceCredentials credentials(Plugin plugin, String secretName) {
        if (secret == null) {
            return SourceCredentials.ofUser(profile, secretName);
        }
        try (Cluster cluster = plugin.openCluster()) {
            return SourceCredentials.ofSecret(cluster.secret(secret));
        }
    }

    private String awsOptions() {
        return Shell.command("--region", region)
                + (endpoint == null ? "" : Shell.command(" --endpoint-url", endpoint.toString()))
                + (profile == null ? "" : Shell.command(" --profile", profile));
    }

    private void validate() {
        require(tableName.matches("[\\w.-]{3,255}"), "'" + tableName + "' is not the name of a table");
        require(region.matches("[a-z0-9]+(-[a-z0-9]+)*"), "'" + region + "' is not a region such as eu-west-1");
        require(
                endpoint == null
                        || String.valueOf(endpoint.getScheme()).matches("https?")
                                && endpoint.getHost() != null
                                && endpoint.getUserInfo() == null,
                "--endpoint-url must be an http or https URL with a host, and without a user name");
        require(secret == null || profile == null, "Specify only one of --secret and --profile");
        require(readUnits == null || readUnits > 0, "--max-read-units must be at least 1");
    }

    private void require(boolean valid, String message) {
        if (!valid) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
