package dev.tepui.operator.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An autoscaler divides the load of the pods that the scale subresource selects by their count, which must therefore
 * equal the number of cells.
 */
class ScaleSelectorTest {
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Path POOL = RESOURCES.resolve("golden/pool/serving");

    @Test
    void shouldSelectOnePodForEachCell() {
        StoragePoolStatus status = status();
        Stream<StatefulSet> zones = Stream.of("a", "b", "c")
                .map(zone -> POOL.resolve("out-StatefulSet-default-" + zone + ".yaml"))
                .map(file -> GoldenFiles.read(file, StatefulSet.class));
        assertThat(zones.filter(zone -> isSelected(zone.getSpec().getTemplate())))
                .singleElement()
                .satisfies(zone -> assertThat(zone.getSpec().getReplicas()).isEqualTo(status.cells));
    }

    @Test
    void shouldSelectPodsThatRunSinceTheFirstRelease() {
        Path released = RESOURCES.resolve("released/b0b7db4/pod-template.yaml");
        assertThat(isSelected(GoldenFiles.read(released, PodTemplateSpec.class)))
                .isTrue();
    }

    private static StoragePoolStatus status() {
        return GoldenFiles.read(POOL.resolve("out-status.yaml"), StoragePoolStatus.class);
    }

    private static boolean isSelected(PodTemplateSpec pods) {
        Map<String, String> labels = pods.getMetadata().getLabels();
        return Arrays.stream(status().selector.split(","))
                .map(requirement -> requirement.split("="))
                .allMatch(requirement -> requirement[1].equals(labels.get(requirement[0])));
    }
}
