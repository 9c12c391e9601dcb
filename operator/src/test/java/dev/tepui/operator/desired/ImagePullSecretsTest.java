package dev.tepui.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PodIds;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the image pull Secrets of member pods. */
class ImagePullSecretsTest {
    private static final String POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {name: default, namespace: shop}
            spec:
              zones: [{name: a}]
            """;

    private static List<String> secretsOf(String pool) {
        NodeDefaults defaults = new NodeDefaults(
                "registry.example.org/node:1",
                List.of("mirror"),
                "",
                "",
                new PoolEgress(null, null, null),
                PodIds.OF_IMAGE);
        return DesiredPool.of(
                        Serialization.unmarshal(pool, StoragePool.class),
                        defaults,
                        DesiredTls.NONE,
                        Map.of(),
                        List.of())
                .statefulSets()
                .getFirst()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getImagePullSecrets()
                .stream()
                .map(LocalObjectReference::getName)
                .toList();
    }

    @Test
    void shouldUseTheOperatorsSecretsUnlessThePoolSpecifiesSome() {
        assertThat(secretsOf(POOL)).containsExactly("mirror");
        assertThat(secretsOf(POOL + "  podTemplate: {spec: {priorityClassName: high}}\n"))
                .containsExactly("mirror");
        assertThat(secretsOf(POOL + "  podTemplate: {spec: {imagePullSecrets: [{name: own}]}}\n"))
                .containsExactly("own");
    }
}
