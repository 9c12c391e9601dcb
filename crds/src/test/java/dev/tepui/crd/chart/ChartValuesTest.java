package dev.tepui.crd.chart;

import static dev.tepui.crd.chart.Chart.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the conventional values that platform teams set in every chart, and the use of the chart as a subchart. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class ChartValuesTest {
    private static final String NAME = "app.kubernetes.io/name";
    private static final Path RELEASED_VALUES = Path.of("src/test/resources/released/58013ff6b/values.yaml");

    private final Chart chart = Chart.tepui();

    @TempDir
    private Path temporary;

    private static JsonNode container(List<JsonNode> objects) {
        return only("Deployment", objects).at("/spec/template/spec/containers/0");
    }

    @ParameterizedTest
    @CsvSource({
        "name=x, x, x",
        "nameOverride=x, x, x",
        "fullnameOverride=x, x, tepui-operator",
    })
    void shouldAcceptConventionalValueNames(String setting, String object, String label) {
        JsonNode deployment = only("Deployment", chart.objects(setting));
        assertThat(deployment.at("/metadata/name").asText()).isEqualTo(object);
        assertThat(deployment.at("/metadata/labels").path(NAME).asText()).isEqualTo(label);
        assertThat(only("Service", chart.objects(setting)).at("/spec/selector"))
                .isEqualTo(deployment.at("/spec/selector/matchLabels"));
    }

    @ParameterizedTest
    @CsvSource({
        "tepui/operator, mirror.example.org/tepui/operator:0.1.0",
        "operator, mirror.example.org/operator:0.1.0",
        "registry.example.org/tepui/operator, registry.example.org/tepui/operator:0.1.0",
        "registry:5000/tepui/operator, registry:5000/tepui/operator:0.1.0",
        "localhost/operator, localhost/operator:0.1.0"
    })
    void shouldTakeImagesFromTheCommonRegistryUnlessTheyNameOne(String repository, String image) {
        List<JsonNode> objects =
                chart.objects("global.imageRegistry=mirror.example.org", "image.repository=" + repository);
        assertThat(container(objects).path("image").asText()).isEqualTo(image);
    }

    @Test
    void shouldSetTheLogFormatOnlyIfItIsNotTheDefault() {
        assertThat(logFormats(chart.objects())).isEmpty();
        assertThat(logFormats(chart.objects("logFormat=text"))).isEmpty();
        assertThat(logFormats(chart.objects("logFormat=json"))).containsExactly("json");
    }

    @Test
    void shouldSetTheLogFormatWithReusedValues() throws IOException {
        Chart reusing = withReleasedValues();
        assertThat(logFormats(reusing.objects())).isEmpty();
        assertThat(logFormats(reusing.objects("logFormat=json"))).containsExactly("json");
    }

    private static List<String> logFormats(List<JsonNode> objects) {
        return container(objects)
                .path("env")
                .valueStream()
                .filter(variable -> variable.path("name").asText().equals("TEPUI_LOG_FORMAT"))
                .map(variable -> variable.path("value").asText())
                .toList();
    }

    /** Overriding these labels would change or break the pod selector. */
    @Test
    void shouldKeepTheLabelsThatSelectPods() {
        JsonNode deployment = only(
                "Deployment", chart.objects("commonLabels.app\\.kubernetes\\.io/name=a", "podLabels.team=storage"));
        JsonNode labels = deployment.at("/spec/template/metadata/labels");
        assertThat(labels.path("team").asText()).isEqualTo("storage");
        assertThat(deployment.at("/spec/selector/matchLabels").properties())
                .isNotEmpty()
                .allSatisfy(label -> assertThat(labels.path(label.getKey())).isEqualTo(label.getValue()));
    }

    /** Without these labels Prometheus would not find the operator, and an alert would report it as absent. */
    @Test
    void shouldKeepTheLabelsByWhichTheServiceIsScraped() {
        List<JsonNode> objects = chart.objects("trustCRDsExist=true", "commonLabels.app\\.kubernetes\\.io/name=a");
        JsonNode labels = only("Service", objects).at("/metadata/labels");
        assertThat(only("ServiceMonitor", objects)
                        .at("/spec/selector/matchLabels")
                        .properties())
                .isNotEmpty()
                .allSatisfy(label -> assertThat(labels.path(label.getKey())).isEqualTo(label.getValue()));
    }

    /** Helm uses server-side apply, so fields that a release omits keep their previous values. */
    @Test
    void shouldSetAllStrategyFieldsThatAnotherStrategyRejects() {
        JsonNode with = only("Deployment", chart.objects("leaderElection.enabled=true"));
        assertThat(with.at("/spec/strategy/rollingUpdate").properties()).hasSize(2);
        JsonNode without = only("Deployment", chart.objects());
        assertThat(without.at("/spec/strategy").properties()).hasSize(1);
    }

    /** Teams can then run their own operators without touching each other's resources. */
    @Test
    void shouldSplitAClusterAmongReleases() {
        List<JsonNode> objects = chart.objects("watchNamespaces[0]=shop");
        assertThat(objects.stream()
                        .filter(object -> object.path("kind").asText().equals("Role")))
                .as("one Role for the CA Secret and one for the pools")
                .extracting(role -> role.at("/metadata/namespace").asText())
                .containsExactly("tepui-system", "shop");
        JsonNode claim = only("ConfigMap", objects);
        assertThat(claim.at("/metadata/namespace").asText()).isEqualTo("shop");
        assertThat(container(objects).path("env"))
                .as("the operator recognizes its claims by its own URL")
                .anyMatch(variable -> variable.path("name").asText().equals("TEPUI_PROVISIONING_URL")
                        && variable.path("value").equals(claim.at("/data/operator")));

        List<JsonNode> ofCluster = objects.stream()
                .filter(object -> object.at("/metadata/namespace").isMissingNode())
                .toList();
        assertThat(ofCluster)
                .isNotEmpty()
                .allSatisfy(object ->
                        assertThat(object.at("/metadata/name").asText()).contains("tepui-system"));
        assertThat(only("ClusterRoleBinding", objects).at("/roleRef/name").asText())
                .isEqualTo("tepui-operator-tepui-system");
    }

    /** {@code helm upgrade --reuse-values} keeps the previous release's defaults and adds none from the new chart. */
    @Test
    void shouldNeedNoValueThatTheReleasedChartDidNotHave() throws IOException {
        assertThat(withReleasedValues().text(null)).isEqualTo(chart.text(null, "authentication=Observe"));
    }

    /** The API server rejects duplicate ports. */
    @Test
    void shouldFindAnotherPortForTls() {
        JsonNode service = only("Service", chart.objects("service.port=443"));
        assertThat(service.at("/spec/ports").findValuesAsText("port")).containsExactly("443", "8443");
    }

    @Test
    void shouldReportADefaultPoolOutsideTheWatchedNamespaces() {
        assertThatThrownBy(() -> chart.objects(
                        "watchNamespaces[0]=shop", "defaultPool.enabled=true", "defaultPool.spec.zones[0].name=a"))
                .hasMessageContaining(
                        "namespace tepui-system, which the operator does not watch. Add it to watchNamespaces.");
    }

    @Test
    void shouldBeADependencyWithACondition() throws IOException {
        Chart umbrella = umbrella();
        assertThat(umbrella.text(null)).isNullOrEmpty();
        List<JsonNode> objects = umbrella.objects("tepui.enabled=true", "global.imageRegistry=mirror.example.org");
        assertThat(container(objects).path("image").asText()).isEqualTo("mirror.example.org/tepui/operator:0.1.0");
        assertThat(container(objects)
                        .at("/securityContext/readOnlyRootFilesystem")
                        .asBoolean())
                .isTrue();
        assertThat(only("Deployment", objects)
                        .at("/spec/template/spec/securityContext/runAsUser")
                        .isMissingNode())
                .as("null in the umbrella's values")
                .isTrue();
    }

    private Chart withReleasedValues() throws IOException {
        String values = Files.readString(Chart.TEPUI.resolve("values.yaml"));
        return chart.copyWith(values, Files.readString(RELEASED_VALUES), temporary);
    }

    private Chart umbrella() throws IOException {
        Path tepui = temporary.resolve("charts/tepui");
        try (Stream<Path> files = Files.walk(Chart.TEPUI)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = tepui.resolve(Chart.TEPUI.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
        Files.writeString(temporary.resolve("Chart.yaml"), """
                apiVersion: v2
                name: shop
                version: 1.0.0
                dependencies:
                  - {name: tepui, version: 0.1.0, condition: tepui.enabled}
                """);
        Files.writeString(temporary.resolve("values.yaml"), """
                global: {environment: test}
                tepui:
                  enabled: false
                  podSecurityContext: {runAsUser: null}
                """);
        return new Chart(temporary);
    }
}
