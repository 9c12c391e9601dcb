package dev.tepui.e2e.cluster;

import dev.tepui.testing.ProjectFiles;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts two local clusters in the background, joins their pools as an administrator would, applies a global table, and
 * prints commands to try. The second pool has one small member.
 */
final class RegionsCommand implements Main.Command {

    /** The region of the second cluster. */
    static final String OTHER_REGION = "eu-west-1";

    private static final String EXAMPLE = "global-table.yaml";

    private static final String SMALL_POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata:
              name: default
            spec:
              region: %s
              zones: [{name: a}]
              resources: {limits: {memory: 512Mi}}
              objectStore: %s
            """;

    @Override
    public int run(ProjectFiles project, ClusterHome home) {
        List<ClusterHome> homes = List.of(home, home.in(OTHER_REGION));
        List<BackgroundCluster> clusters = new ArrayList<>();
        try {
            for (ClusterHome each : homes) {
                System.out.println("Region " + each.region());
                BackgroundCluster cluster = new BackgroundCluster(each);
                clusters.add(cluster);
                cluster.awaitStart();
                if (!each.equals(home)) {
                    cluster.apply(SMALL_POOL.formatted(each.region(), LocalCluster.OBJECT_STORE));
                }
                cluster.apply(project.example(UpCommand.EXAMPLE));
            }
            new RegionalPools(clusters).join();
            // A global table is Ready only when all its regions have it.
            List<List<HasMetadata>> tables = clusters.stream()
                    .map(cluster -> cluster.submit(project.example(EXAMPLE)))
                    .toList();
            for (int i = 0; i < clusters.size(); i++) {
                tables.get(i).forEach(clusters.get(i)::awaitReady);
                clusters.get(i).awaitPool();
            }
            clusters.forEach(BackgroundCluster::keep);
        } catch (IllegalStateException | UncheckedIOException | KubernetesClientException e) {
            return UpCommand.reportFailure(e, homes.get(Math.max(0, clusters.size() - 1)));
        } finally {
            clusters.forEach(BackgroundCluster::close);
        }
        System.out.println(QuickstartOutput.text(homes));
        return 0;
    }
}
