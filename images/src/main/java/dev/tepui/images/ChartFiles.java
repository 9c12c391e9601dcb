package dev.tepui.images;

import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Packages the Helm chart, and renders it as one manifest for {@code kubectl apply}. */
final class ChartFiles {
    private static final String NAMESPACE = "tepui-system";

    /** The oldest version that the chart supports, so that the manifest works on all of them. */
    private static final String KUBERNETES = "1.29.0";

    private static final String HEADER = """
            # Installs Tepui %s: kubectl apply --server-side --force-conflicts -f install.yaml
            # To uninstall: kubectl delete -f install.yaml --selector app.kubernetes.io/component=operator
            # Without the selector, kubectl also deletes the CRDs, and with them every Table and StoragePool.
            apiVersion: v1
            kind: Namespace
            metadata:
              name: %s
            """;

    private ChartFiles() {}

    /** Writes {@code tepui-VERSION.tgz} and {@code install.yaml} into a directory. */
    static void write(Checkout checkout, Path target) throws IOException {
        Path chart = checkout.root().resolve("helm/tepui");
        new Helm(chart).packageIt().withDestination(target).call();
        Files.writeString(target.resolve("install.yaml"), manifest(chart, checkout.version()));
    }

    /** Returns the namespace, the CRDs and the operator, with the default values of the chart. */
    static String manifest(Path chart, String version) throws IOException {
        List<String> parts = new ArrayList<>(List.of(HEADER.formatted(version, NAMESPACE)));
        try (Stream<Path> definitions = Files.list(chart.resolve("crds"))) {
            for (Path definition : definitions.sorted().toList()) {
                parts.add(Files.readString(definition));
            }
        }
        parts.add(withoutHelmLabels(new Helm(chart)
                .template()
                .withName("tepui")
                .withNamespace(NAMESPACE)
                .withKubeVersion(KUBERNETES)
                .call()));
        return parts.stream()
                .flatMap(part -> Stream.of(part.split("(?m)^---$")))
                .map(String::strip)
                // kubectl would run the uninstallation hook immediately.
                .filter(document -> !document.isEmpty() && !document.contains("helm.sh/hook"))
                .collect(Collectors.joining("\n---\n", "", "\n"));
    }

    private static String withoutHelmLabels(String rendered) {
        return rendered.replaceAll("(?m)^ +(app\\.kubernetes\\.io/managed-by: Helm|helm\\.sh/chart: .*)\n", "");
    }
}
