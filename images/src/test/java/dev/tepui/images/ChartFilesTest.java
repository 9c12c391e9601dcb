package dev.tepui.images;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code install.yaml}. */
@Tag("system")
class ChartFilesTest {
    private static String manifest;
    private static List<JsonNode> objects;

    @BeforeAll
    static void render() throws IOException {
        Checkout checkout = Checkout.aroundModule();
        manifest = ChartFiles.manifest(checkout.root().resolve("helm/tepui"), checkout.version());
        objects = new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(manifest)
                .readAll();
    }

    @Test
    void shouldCreateTheNamespaceAndTheDefinitionsBeforeTheOperator() {
        assertThat(objects)
                .extracting(object -> object.path("kind").asText())
                .startsWith("Namespace", "CustomResourceDefinition")
                .containsOnlyOnce("Deployment");
    }

    @Test
    void shouldLeaveOutHelmsHooksAndLabels() {
        assertThat(objects).extracting(object -> object.path("kind").asText()).doesNotContain("Job");
        assertThat(manifest).doesNotContain("helm.sh/", "managed-by: Helm");
    }

    /** The manual uninstalls with this label, which must never select a definition. */
    @Test
    void shouldLabelEverythingExceptTheNamespaceAndTheDefinitions() {
        assertThat(objects).allSatisfy(object -> {
            boolean kept = List.of("Namespace", "CustomResourceDefinition")
                    .contains(object.path("kind").asText());
            assertThat(object.at("/metadata/labels/app.kubernetes.io~1component")
                            .asText())
                    .isEqualTo(kept ? "" : "operator");
        });
    }
}
