package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.Ports;
import dev.tepui.testing.Slow;

/** Runs the commands of the quickstart, except those for kind and minikube. */
class QuickstartTest {
    private static final String PAGE = "docs/quickstart.md";
    private static final String INSTALL_PAGE = "docs/install.md";
    private static final String UNINSTALL = "helm uninstall tepui --namespace tepui-system --ignore-not-found --wait";

    /** Ignores the developer's AWS configuration, and stops the port forwarding if a command fails. */
    private static final String SHELL_SETUP = """
            unset AWS_PROFILE
            export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null AWS_DEFAULT_OUTPUT=json AWS_PAGER=
            trap 'kill $(jobs -p) 2>/dev/null || true' EXIT""";

    private static final String AWAIT_FORWARDING =
            "curl --silent --fail --retry 20 --retry-connrefused --retry-delay 1 http://localhost:8000/";

    @Slow
    @KubernetesTest
    void shouldInstallQueryAndCleanUpTwice(RealCluster cluster) {
        ExternalCommand.require("the AWS CLI", ExternalCommand.isInstalled("aws"));
        cluster.run(UNINSTALL);
        try {
            String first = followTutorial(cluster);
            assertThat(followTutorial(cluster).split(" ")).doesNotContain(first.split(" "));
        } finally {
            // Other tests need the operator.
            cluster.run(UNINSTALL);
            ManualCommands.of(INSTALL_PAGE, "Install").forEach(cluster::run);
            cluster.run("kubectl delete namespace quickstart --ignore-not-found");
        }
    }

    /** Returns the names of the volumes. */
    private static String followTutorial(RealCluster cluster) {
        RealPool pool = new RealPool(cluster, "quickstart");
        cluster.run(commands("Install the operator"));
        assertThat(cluster.run(commands("Create a table"))).contains("pod/default-a-0");
        String volumes = pool.all("pvc", "spec.volumeName");

        String session = String.join(
                "\n",
                SHELL_SETUP,
                commands("Connect to the pool"),
                AWAIT_FORWARDING,
                commands("Write and query an item"),
                commands("Clean up"));
        assertThat(cluster.run(withFreeLocalPort(session)))
                .contains("Forwarding from", "\"2026-0001\"", "\"Count\": 1", "uninstalled");

        // This cluster has no provisioner, so it reports the deletions that it attempts as failed.
        await().atMost(RealPool.PATIENCE)
                .until(() -> pool.all("pv " + volumes, "status.phase"), "Failed Failed Failed"::equals);
        return volumes;
    }

    private static String commands(String heading) {
        return String.join("\n", ManualCommands.of(PAGE, heading));
    }

    private static String withFreeLocalPort(String script) {
        int port = Ports.allocate();
        return script.replace("8000:8000", port + ":8000").replace("localhost:8000", "localhost:" + port);
    }
}
