package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.RecoverySettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpdateFilterTest {
    @Test
    void shouldAcceptAChangeOfAnyAnnotationOfTheOperator() {
        assertThat(List.of(
                        Annotations.DISCARD_LATE_CHANGES,
                        Annotations.IGNORE_EARLIER_VOLUMES,
                        Annotations.FORCE_RECOVERY,
                        RecoverySettings.ANNOTATION,
                        "tepui.dev/certificates-requested-at",
                        "services.k8s.aws/deletion-policy"))
                .allMatch(key -> accepts(null, Map.of(key, "true")))
                .allMatch(key -> accepts(Map.of(key, "false"), Map.of(key, "true")))
                .noneMatch(key -> accepts(Map.of(key, "true"), Map.of(key, "true")));
    }

    @Test
    void shouldIgnoreTheAnnotationsOfOtherTools() {
        assertThat(accepts(null, Map.of("argocd.argoproj.io/tracking-id", "shop")))
                .isFalse();
    }

    private static boolean accepts(Map<String, String> before, Map<String, String> now) {
        return new UpdateFilter().accept(table(now), table(before));
    }

    private static Table table(Map<String, String> annotations) {
        Table table = new Table();
        table.getMetadata().setAnnotations(annotations);
        return table;
    }
}
