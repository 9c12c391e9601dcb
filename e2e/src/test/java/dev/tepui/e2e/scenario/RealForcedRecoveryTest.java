package dev.tepui.e2e.scenario;

import dev.tepui.testing.Slow;
import java.net.URI;
import java.util.UUID;

/** The {@link QuorumLossDrill} on a real Kubernetes. CI does not run it. */
class RealForcedRecoveryTest {
    @Slow
    @KubernetesTest
    void shouldRecoverFromOneSurvivorWithOneCommand(RealCluster cluster) throws InterruptedException {
        String namespace = "quorum-" + UUID.randomUUID().toString().substring(0, 8);
        cluster.run("kubectl create namespace " + namespace);
        new QuorumLossDrill(new RealSite(cluster, namespace), namespace).run();
        cluster.deleteNamespace(namespace);
    }

    private record RealSite(RealCluster cluster, String namespace) implements QuorumLossDrill.Site {
        @Override
        public String run(String command) {
            return cluster.run(command);
        }

        @Override
        public URI endpoint() {
            return address("service default", "spec.clusterIP");
        }

        @Override
        public URI endpoint(String pod) {
            return address("pod " + pod, "status.podIP");
        }

        @Override
        public long pid(String pod) {
            return cluster.process(namespace, pod).pid();
        }

        @Override
        public void loseVolume(String pod) {
            run("kubectl delete pvc data-" + pod + " --wait=false --namespace " + namespace);
            run("kubectl delete pod " + pod + " --grace-period=1 --namespace " + namespace);
        }

        private URI address(String object, String path) {
            String host = run("kubectl get " + object + " --namespace " + namespace + " -o jsonpath='{." + path + "}'");
            return URI.create("http://" + host + ":8000");
        }
    }
}
