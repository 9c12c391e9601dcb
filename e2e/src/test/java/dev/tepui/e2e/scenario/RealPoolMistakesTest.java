package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes and the manual's recoveries on real Kubernetes. In CI, the operator's model covers them instead. */
class RealPoolMistakesTest {
    private static final String ZONES = "zones: [" + RealPool.THREE_ZONES + "]";
    private static final String STATIC_VOLUME = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %s}
            spec:
              capacity: {storage: 10Gi}
              accessModes: [ReadWriteOnce]
              storageClassName: scarce
              local: {path: "%s"}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-%s]}]
            """;

    @Slow
    @KubernetesTest
    void shouldKeepAllPodsWhenOnlyTheNameOfTheClassChanges(RealCluster cluster) throws InterruptedException {
        RealPool pool = RealPool.start(cluster, ZONES);
        pool.serveDuring(() -> {
            String pods = pool.all("pods", "metadata.uid");
            for (String name : List.of("local", "null", "local", "null", "local", "null")) {
                pool.patch("storage: {storageClassName: " + name + "}");
                pool.awaitSettled();
                assertThat(pool.all("statefulsets", "spec.volumeClaimTemplates[0].spec.storageClassName"))
                        .isEqualTo("null".equals(name) ? "" : "local local local");
                assertThat(pool.all("pods", "metadata.uid")).isEqualTo(pods);
            }
            assertThat(cluster.run("kubectl logs --namespace tepui-system deployment/tepui-operator")
                            .lines())
                    .filteredOn(line -> line.contains("recreating a StatefulSet") && line.contains(pool.namespace()))
                    .hasSize(6 * 3);
        });
    }

    @Slow
    @KubernetesTest
    void shouldServeWhileOneMemberBecomesThree(RealCluster cluster) throws InterruptedException {
        RealPool pool = RealPool.start(cluster, "zones: [{name: a, nodeSelector: {}}]");
        pool.serveDuring(() -> {
            String first = pool.all("pods", "metadata.uid");
            String command = ManualCommands.of("docs/pools.md", "From one member to three")
                    .getFirst();
            assertThat(pool.kubectl(command.substring("kubectl ".length()) + " --dry-run=server"))
                    .contains("patched");

            String manifest = ManualCommands.code("docs/pools.md", "High availability", "yaml");
            pool.kubectl("patch storagepool default --type=merge -p '" + manifest + "'");

            await().atMost(RealPool.PATIENCE)
                    .until(() -> !pool.all("pods", "metadata.uid").contains(first));
            pool.awaitSettled();
            assertThat(pool.status("conditions[?(@.type==\"HighlyAvailable\")].status"))
                    .isEqualTo("True");
        });
    }

    @Slow
    @KubernetesTest
    void shouldSurviveAMistypedClassAndTooFewVolumes(RealCluster cluster) throws InterruptedException {
        RealPool pool = RealPool.start(cluster, ZONES);
        pool.serveDuring(() -> {
            mistype(pool);
            Stream.of("a-1", "b-1", "c-1").forEach(name -> addStaticVolume(pool, name));
            cluster.apply(pool.namespace(), """
                    apiVersion: storage.k8s.io/v1
                    kind: StorageClass
                    metadata: {name: scarce}
                    provisioner: kubernetes.io/no-provisioner
                    volumeBindingMode: WaitForFirstConsumer
                    """);
            pool.patch("storage: {storageClassName: scarce}");
            pool.awaitMessage("has 3 available volumes, and the change needs 4");
            addStaticVolume(pool, "c-2");
            pool.awaitMessage("Pending PVCs of storage class scarce: data-default-a-0. Check");
            await().atMost(RealPool.PATIENCE).until(() -> pool.all("pdb", "status.disruptionsAllowed"), "1"::equals);

            pool.patch("storage: {storageClassName: null}");
            pool.awaitSettled();

            assertThat(pool.all("pvc", "spec.storageClassName")).isEqualTo("local local local");
            assertThat(pool.all("events", "reason")).contains("ChangeStarted", "ClaimDiscarded", "ChangeFinished");
        });
    }

    private static void mistype(RealPool pool) {
        String claims = pool.all("pvc", "metadata.uid");
        pool.kubectl("annotate storagepool default tepui.dev/confirm-copies=2");
        pool.patch("storage: {storageClassName: memroy}");
        pool.awaitMessage("\"memroy\" does not exist");

        pool.patch("storage: {storageClassName: null}");
        pool.awaitSettled();

        assertThat(pool.all("pvc", "metadata.uid")).isEqualTo(claims);
        pool.kubectl("annotate storagepool default tepui.dev/confirm-copies-");
    }

    private static void addStaticVolume(RealPool pool, String name) {
        Path directory = ProjectFiles.find().root().resolve("e2e/target/kubernetes/" + pool.namespace() + "/" + name);
        pool.cluster().run("mkdir -p " + directory);
        pool.cluster()
                .apply(
                        pool.namespace(),
                        STATIC_VOLUME.formatted(pool.namespace() + "-" + name, directory, name.charAt(0)));
    }

    @Slow
    @KubernetesTest
    void shouldReattachTheLastVolumesOfADeletedNamespaceAndOfDeletedClaims(RealCluster cluster, @TempDir Path scratch)
            throws InterruptedException {
        RealPool pool = RealPool.start(cluster, ZONES);
        KubectlPlugin plugin = pool.plugin(scratch);
        Ledger ledger = pool.writeDuring(() ->
                assertThat(plugin.run("replace default-a-0 default-b-0").code()).isZero());
        pool.awaitSettled();
        List<String> volumes = List.of(pool.all("pvc", "spec.volumeName").split(" "));
        cluster.deleteNamespace(pool.namespace());

        cluster.run("kubectl create namespace " + pool.namespace());
        pool.reapply(RealPool.manifest(ZONES));
        pool.awaitSettled();
        assertThat(plugin.run("reattach --dry-run").text()).containsPattern("(?s)(Superseded.*){4}");

        pool.kubectl("delete pvc --all --wait=false");
        pool.kubectl("delete pods --all");
        pool.awaitMessage("kubectl tepui reattach");
        cluster.run(plugin.shell("kubectl tepui reattach -n " + pool.namespace() + " 2>&1 | tail -1")
                .text());
        pool.awaitSettled();

        assertThat(pool.all("pvc", "spec.volumeName").split(" ")).containsExactlyElementsOf(volumes);
        pool.assertRecovered(ledger);
    }

    @Slow
    @KubernetesTest
    void shouldReattachVolumesThatAreSmallerThanTheClaimTemplate(RealCluster cluster, @TempDir Path scratch)
            throws InterruptedException {
        RealPool pool = RealPool.start(cluster, ZONES);
        Ledger ledger = pool.writeDuring(pool::awaitSettled);
        String volumes = pool.all("pvc", "spec.volumeName");
        // Holds the state in which an expansion has changed the templates, but no volume yet.
        pool.kubectl("annotate storagepool default tepui.dev/paused=true");
        pool.kubectl("get statefulsets -o yaml | sed 's/storage: [0-9]*Gi/storage: 99Gi/'"
                + " | kubectl replace --force --cascade=orphan -f -");

        pool.kubectl("delete pvc --all --wait=false");
        pool.kubectl("delete pods --all");
        await().atMost(RealPool.PATIENCE)
                .until(() -> pool.all("pvc", "spec.resources.requests.storage"), "99Gi 99Gi 99Gi"::equals);
        String repair = "kubectl tepui reattach -n " + pool.namespace() + " 2>&1 | tail -5 | sh -e";

        assertThat(pool.plugin(scratch).shell(repair).code()).isZero();
        pool.awaitSettled();
        assertThat(pool.all("pvc", "spec.volumeName")).isEqualTo(volumes);
        pool.assertRecovered(ledger);
    }

    @Slow
    @KubernetesTest
    void shouldReattachAStandInThatHasTheOnlyCopy(RealCluster cluster, @TempDir Path scratch)
            throws InterruptedException {
        String zones = "zones: [{name: a}], storage: {storageClassName: %s}";
        RealPool pool = RealPool.start(cluster, zones.formatted("local"));
        Ledger ledger = pool.writeDuring(() -> {
            pool.kubectl("create quota one-more --hard=memory.storageclass.storage.k8s.io/persistentvolumeclaims=1");
            pool.patch("storage: {storageClassName: memory}");
            pool.awaitMessage("Waiting for default-a-0 to start");
        });
        cluster.deleteNamespace(pool.namespace());

        assertThat(pool.plugin(scratch).run("reattach").text()).contains("These members get new volumes: default-a-0.");
        pool.reapply(RealPool.manifest(zones.formatted("memory")));

        pool.assertRecovered(ledger);
    }

    @Slow
    @KubernetesTest
    void shouldExchangeALostZoneAndThenRecoverDeletedCrds(RealCluster cluster) throws InterruptedException {
        String operatorNode =
                cluster.run("kubectl get pods --namespace tepui-system -o jsonpath='{.items[*].spec.nodeName}'");
        String lost = operatorNode.contains("node-c") ? "b" : "c";
        String zones =
                ZONES.replace("{name: " + lost + "}", "{name: d, nodeSelector: {kubernetes.io/hostname: node-a}}");
        RealPool pool = RealPool.start(cluster, ZONES);
        Ledger ledger = pool.writeDuring(() -> {
            cluster.cutPower(lost);
            try {
                pool.patch(zones);
                pool.awaitMessage("Waiting for default-" + lost + "-0 to stop");
                pool.awaitSettled();
                assertThat(pool.all("events", "message")).contains("default-" + lost + "-0 is still terminating");
                pool.kubectl("annotate storagepool default tepui.dev/replace-members=default-d-0");
                // The stand-in cannot share the node of the zones a and d.
                pool.awaitMessage("tepui.dev/confirm-copies=2");
                pool.kubectl("annotate storagepool default tepui.dev/confirm-copies=2");
                pool.awaitSettled();
            } finally {
                cluster.boot(lost);
            }
        });

        cluster.run("kubectl delete -f helm/tepui/crds");
        await().atMost(RealPool.PATIENCE).until(() -> pool.all("pods", "metadata.name"), String::isEmpty);
        ManualCommands.of("docs/pools.md", "Recovery of deleted CRDs").stream()
                .limit(2)
                .forEach(cluster::run);
        pool.reapply(RealPool.manifest(ZONES));
        pool.awaitMessage("volumes in the zones " + "a, b, c".replace(lost, "d"));
        pool.patch(zones);

        pool.assertRecovered(ledger);
    }
}
