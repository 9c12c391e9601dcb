package dev.tepui.e2e.scenario;

import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.project.Terminal;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The {@link QuorumLossDrill} on the local cluster, with a pool of its own. */
@SystemTest
class ForcedRecoveryTest {
    @TempDir
    private Path directory;

    @ClusterTest
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void shouldRecoverFromOneSurvivorWithOneCommand(TestCluster cluster) throws IOException, InterruptedException {
        ExternalCommand.require("kubectl", ExternalCommand.isInstalled("kubectl"));
        Path profile = Files.writeString(
                directory.resolve("profile"),
                "export KUBECONFIG=" + cluster.kubeconfig() + " KUBECACHEDIR=" + directory.resolve("cache") + "\n");
        LocalSite site = new LocalSite(cluster.cluster(), new Terminal(profile), cluster.uniqueName("quorum"));
        site.run("kubectl create namespace " + site.namespace());
        try {
            new QuorumLossDrill(site, site.namespace()).run();
        } finally {
            site.run("kubectl delete namespace " + site.namespace());
        }
    }

    private record LocalSite(LocalCluster cluster, Terminal terminal, String namespace)
            implements QuorumLossDrill.Site {
        @Override
        public String run(String command) {
            return terminal.run(command);
        }

        @Override
        public URI endpoint() {
            return cluster.endpoint(namespace, TestCluster.POOL);
        }

        @Override
        public URI endpoint(String pod) {
            return cluster.podEndpoint(namespace, pod);
        }

        @Override
        public long pid(String pod) {
            return cluster.kubelet().pid(namespace, pod).orElseThrow();
        }

        @Override
        public void loseVolume(String pod) {
            cluster.kubelet().deleteData(namespace, pod);
        }
    }
}
