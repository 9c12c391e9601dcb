package dev.tepui.e2e.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.kube.api.KubeApiServer;
import dev.tepui.e2e.kube.server.KubernetesApi;
import dev.tepui.e2e.kube.server.KubernetesPrograms;
import dev.tepui.e2e.process.MissingToolException;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.e2e.process.SystemTool;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's install, upgrade and uninstall commands with Helm against a real API server. */
@SystemTest
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class InstallationTest {
    private static final String PAGE = "docs/install.md";
    /** The release that users have. */
    private static final String RELEASED = "b0b7db4";

    private static final String POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {name: default}
            spec: {zones: [{name: a}, {name: b}, {name: c}]}
            """;

    @TempDir
    private Path directory;

    private KubernetesApi api;
    private KubernetesClient client;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        Prerequisites.orSkip(() -> KubernetesPrograms.find()
                .orElseThrow(() -> new MissingToolException("build/install-clients has not installed Helm")));
        KubernetesApi server = KubernetesApi.startReal(KubeApiServer.Options.inMemory());
        // Deleting the CRDs deletes all tables and pools, so never run against a cluster that is in use.
        server.requireNoNodes();
        api = server;
        client = api.client();
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), api.kubeconfig());
        terminal = new Terminal(Files.writeString(
                directory.resolve("profile"),
                "export KUBECONFIG='%s' PATH='%s':$PATH%n"
                        .formatted(kubeconfig, KubernetesPrograms.find().orElseThrow())));
        removeAll();
    }

    @AfterEach
    void stop() {
        if (api != null) {
            removeAll();
            client.close();
            api.close();
        }
    }

    /** Removes leftovers, because other tests may share the API server before or after this one. */
    private void removeAll() {
        terminal.run("helm uninstall --no-hooks tepui --namespace tepui-system --ignore-not-found");
        CrdCleanup.run(terminal);
    }

    @Test
    void everyCommandShouldWorkInTheOrderOfThePage() {
        typeAll("Install");
        terminal.run("kubectl apply --namespace default -f -", POOL);
        typeAll("Upgrade");
        assertThatAnUpgradeWithAnotherValueKeepsEarlierOnes();
        typeAll("Uninstall");
        typeAll("Install");
    }

    @Test
    void anUpgradeShouldBringTheDefinitionsOfTheNewChart() throws IOException {
        Path archive = directory.resolve("released.tar");
        Prerequisites.orSkip(() -> SystemTool.run(
                "git",
                "-C",
                ProjectFiles.find().root().toString(),
                "archive",
                "--output=" + archive,
                RELEASED,
                "helm"));
        terminal.run("tar -xf " + archive + " -C " + directory);
        terminal.run("helm install tepui " + directory + "/helm/tepui --namespace tepui-system --create-namespace");
        terminal.run("kubectl apply --namespace default -f -", POOL);

        typeAll("Upgrade");

        for (Path file : ProjectFiles.find().customResourceDefinitions()) {
            CustomResourceDefinition wanted = client.getKubernetesSerialization()
                    .unmarshal(Files.readString(file), CustomResourceDefinition.class);
            CustomResourceDefinition there = client.resource(wanted).get();
            assertThat(there.getSpec().getVersions().getFirst().getSchema())
                    .isEqualTo(wanted.getSpec().getVersions().getFirst().getSchema());
        }
        typeAll("Uninstall");
    }

    private void assertThatAnUpgradeWithAnotherValueKeepsEarlierOnes() {
        terminal.run("helm upgrade tepui helm/tepui --namespace tepui-system --set undoPeriod=30d");
        for (String command : ManualCommands.of(PAGE, "Upgrade")) {
            if (command.startsWith("helm ")) {
                terminal.run(
                        command.startsWith("helm upgrade") ? command + " --set storageNode.image.tag=pinned" : command);
            }
        }
        assertThat(terminal.run("helm get values tepui --namespace tepui-system"))
                .contains("undoPeriod: 30d", "tag: pinned");
    }

    private void typeAll(String heading) {
        List<String> commands = ManualCommands.of(PAGE, heading);
        for (String command : commands) {
            // A watch runs until the user interrupts it; here, after two seconds.
            terminal.run(
                    command.contains("--watch")
                            ? "(timeout 2 " + command + "\n) || [[ $? == 124 ]]"
                            // No pods run here, so hooks cannot run either.
                            : command.replace("helm uninstall ", "helm uninstall --no-hooks "));
        }
    }
}
