package dev.tepui.cli.command;

import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Manifests;
import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.LocalReference;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "clone",
        description = {
            "Prints the manifest of a copy of a table in another namespace or pool. It changes nothing.",
            "Without --time and --backup, the copy has the latest recovery point."
        },
        footer = "%nExample:%n  kubectl tepui clone orders -n shop --to-namespace staging | kubectl apply -f -")
final class CloneCommand extends ClusterCommand {
    @Parameters(paramLabel = TABLE, description = TABLE_HELP)
    private String name;

    @Option(
            names = "--to-namespace",
            paramLabel = "NAME",
            description = "The namespace of the copy. Defaults to that of the table.")
    private String namespace;

    @Option(
            names = "--to-pool",
            paramLabel = POOL,
            description = "The pool of the copy, as NAME or NAMESPACE/NAME. Defaults to the namespace's default pool.")
    private String pool;

    @Option(names = "--to", paramLabel = "NAME", description = "The name of the copy. Defaults to that of the table.")
    private String target;

    @Mixin
    private RestoreSourceOptions from;

    @Override
    void validate() {
        require(from.isUnambiguous(), RestoreSourceOptions.CONFLICT);
        require(namespace != null || pool != null && target != null, "Specify --to-namespace, or --to-pool and --to");
    }

    @Override
    int run(Cluster cluster, Terminal terminal) {
        Table table = cluster.table(name);
        String into = Objects.requireNonNullElse(namespace, cluster.namespace());
        Instant recoveryPoint = from.recoveryPoint(Instant.now());
        RestoreSource source = from.backup() != null
                ? Manifests.backupSource(from.backup())
                : new RestoreSource(
                        null,
                        null,
                        null,
                        null,
                        null,
                        new LocalReference(Names.of(table)),
                        Objects.toString(recoveryPoint, null));
        terminal.manifest(Manifests.clone(table, source, into, pool == null ? null : Names.reference(pool), target));
        List<String> allowed = new ArrayList<>(Objects.requireNonNullElse(table.getSpec().allowClonesTo, List.of()));
        if (!allowed.contains(into)) {
            allowed.add(into);
            terminal.note("The copy is not created until the owner of " + Names.of(table)
                    + " adds this to its spec:\n  allowClonesTo: " + allowed);
        }
        return ExitCode.OK;
    }
}
