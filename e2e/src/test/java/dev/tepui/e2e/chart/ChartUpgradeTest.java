package dev.tepui.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.kube.api.KubeApiServer;
import dev.tepui.e2e.kube.server.KubernetesApi;
import dev.tepui.e2e.kube.server.KubernetesPrograms;
import dev.tepui.e2e.process.MissingToolException;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.e2e.project.CrdCleanup;
import dev.tepui.e2e.project.Terminal;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that every chart value can be reverted by an upgrade. Helm 4 uses server-side apply, so a field that one
 * release sets and the next omits could remain or cause the upgrade to be rejected.
 */
@SystemTest
@Timeout(300)
class ChartUpgradeTest {
    /** The values files for which the crds module keeps golden output. */
    private static final Path VALUES =
            Path.of("../crds/src/test/resources/golden/chart").toAbsolutePath().normalize();

    private static final String RELEASE = " tepui helm/tepui --namespace chart-upgrade ";
    /** Different names would create new objects. The test cluster also has no Prometheus operator. */
    private static final String SAME_OBJECTS = "--set name=tepui-operator,fullnameOverride=,trustCRDsExist=false";

    private static final List<String> KINDS = List.of(
            "apps/v1/Deployment",
            "policy/v1/PodDisruptionBudget",
            "rbac.authorization.k8s.io/v1/Role",
            "rbac.authorization.k8s.io/v1/RoleBinding",
            "v1/Service");

    @TempDir
    private Path directory;

    @Test
    void shouldRevertEverySetting() throws IOException {
        Prerequisites.orSkip(() -> KubernetesPrograms.find()
                .orElseThrow(() -> new MissingToolException("build/install-clients has not installed Helm")));
        try (KubernetesApi api = KubernetesApi.startReal(KubeApiServer.Options.inMemory());
                KubernetesClient client = api.client()) {
            // Deleting the CRDs deletes all tables and pools, so never run against a cluster that is in use.
            api.requireNoNodes();
            Terminal terminal = terminal(api);
            // Other tests also apply the CRDs, and Helm does not modify objects that it does not own.
            CrdCleanup.run(terminal);
            try {
                takeBackEach(valuesFiles(), terminal, client);
            } finally {
                // Other tests share the API server. No pods run here, so a hook would never finish.
                terminal.run("helm uninstall tepui --namespace chart-upgrade --ignore-not-found --no-hooks");
                CrdCleanup.run(terminal);
            }
            assertThat(objects(client)).isEmpty();
        }
    }

    private static void takeBackEach(List<Path> files, Terminal terminal, KubernetesClient client) {
        terminal.run("for name in shop payments; do kubectl create namespace $name || true; done");
        terminal.run("helm install --create-namespace" + RELEASE);
        Map<String, Object> before = objects(client);
        assertThat(before).isNotEmpty();
        for (Path values : files) {
            terminal.run("helm upgrade" + RELEASE + SAME_OBJECTS + " --values " + values);
            terminal.run("helm upgrade --reset-values" + RELEASE);
            assertThat(objects(client)).as("after %s", values).isEqualTo(before);
        }
    }

    private Terminal terminal(KubernetesApi api) throws IOException {
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), api.kubeconfig());
        Path programs = KubernetesPrograms.find().orElseThrow();
        return new Terminal(Files.writeString(
                directory.resolve("profile"),
                "export KUBECONFIG='%s' PATH='%s':$PATH%n".formatted(kubeconfig, programs)));
    }

    private static List<Path> valuesFiles() throws IOException {
        try (Stream<Path> folders = Files.list(VALUES)) {
            return folders.sorted().map(folder -> folder.resolve("values.yaml")).toList();
        }
    }

    /** Returns the objects in the release's namespace, by kind and name. */
    private static Map<String, Object> objects(KubernetesClient client) {
        Map<String, Object> objects = new TreeMap<>();
        for (String kind : KINDS) {
            int slash = kind.lastIndexOf('/');
            client.genericKubernetesResources(kind.substring(0, slash), kind.substring(slash + 1))
                    .inNamespace("chart-upgrade")
                    .list()
                    .getItems()
                    .forEach(object -> objects.put(
                            object.getKind() + "/" + object.getMetadata().getName(), content(object)));
        }
        return objects;
    }

    /** Returns an object's content without the fields that the API server writes. */
    private static Map<String, Object> content(GenericKubernetesResource object) {
        Map<String, Object> content = new TreeMap<>(object.getAdditionalProperties());
        content.remove("status");
        content.put("labels", object.getMetadata().getLabels());
        content.put("annotations", object.getMetadata().getAnnotations());
        return content;
    }
}
