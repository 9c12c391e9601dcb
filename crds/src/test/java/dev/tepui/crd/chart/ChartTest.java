package dev.tepui.crd.chart;

import static dev.tepui.crd.chart.Chart.kinds;
import static dev.tepui.crd.chart.Chart.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import dev.tepui.crd.evaluation.Evaluator;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the objects that the chart installs, using Helm's own engine. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class ChartTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/chart");
    private static final String MONITORING = "monitoring.coreos.com/v1/ServiceMonitor";

    private final Chart chart = Chart.tepui();

    @TempDir
    private Path temporary;

    @Test
    void shouldPassStrictLint() {
        LintResult result = new Helm(Chart.TEPUI).lint().strict().call();
        assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
    }

    /** One folder per case: values.yaml in, rendered.yaml out; */
    @TestFactory
    Stream<DynamicTest> golden() throws IOException {
        List<Path> cases;
        try (Stream<Path> folders = Files.list(GOLDEN)) {
            cases = folders.sorted().toList();
        }
        assertThat(cases).isNotEmpty();
        return cases.stream().map(c -> DynamicTest.dynamicTest(c.getFileName().toString(), () -> compare(c)));
    }

    private void compare(Path folder) throws IOException {
        Path golden = folder.resolve("rendered.yaml");
        String rendered = chart.text(folder.resolve("values.yaml").toAbsolutePath());
        GoldenFile.assertMatches(golden, rendered);
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(f -> f.getFileName().toString()))
                    .containsExactlyInAnyOrder("values.yaml", "rendered.yaml");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ServiceAccount, serviceAccount.create=false, serviceAccount.create=true",
        "ClusterRole, rbac.create=false, rbac.aggregateClusterRoles=false",
        "ClusterRoleBinding, rbac.create=false, rbac.create=true",
        "Role, leaderElection.enabled=false, leaderElection.enabled=true",
        "RoleBinding, leaderElection.enabled=false, leaderElection.enabled=true",
        "PodDisruptionBudget, podDisruptionBudget.enabled=false, podDisruptionBudget.enabled=true",
        "ServiceMonitor, serviceMonitor.enabled=false, serviceMonitor.enabled=true"
    })
    void shouldRenderAnOptionalObjectOnlyWhenEnabled(String kind, String off, String on) {
        Chart withPrometheus = chart.copyWithApi(MONITORING, temporary);
        assertThat(kinds(withPrometheus.objects(off))).doesNotContain(kind);
        assertThat(kinds(withPrometheus.objects(on))).containsOnlyOnce(kind);
    }

    @Test
    void shouldMonitorOnlyWhenPrometheusOperatorIsPresent() {
        assertThat(kinds(chart.objects("serviceMonitor.enabled=true"))).doesNotContain("ServiceMonitor");
        assertThat(kinds(chart.objects("trustCRDsExist=true")))
                .contains("ServiceMonitor", "PodMonitor", "PrometheusRule", "ConfigMap");
    }

    @Test
    void shouldCreateNoRoleWithoutRbac() {
        assertThat(kinds(chart.objects("rbac.create=false", "leaderElection.enabled=true")))
                .noneMatch(kind -> kind.contains("Role"));
    }

    @Test
    void shouldRunTheOperatorUnderTheRestrictedPodSecurityStandard() {
        JsonNode pod = only("Deployment", chart.objects()).at("/spec/template/spec");
        assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
        assertThat(pod.at("/securityContext/seccompProfile/type").asText()).isEqualTo("RuntimeDefault");
        assertThat(pod.path("volumes")).allMatch(volume -> volume.has("emptyDir"));
        assertThat(List.of("hostNetwork", "hostPID", "hostIPC")).noneMatch(pod::has);
        assertThat(pod.path("containers")).hasSize(1).allSatisfy(container -> {
            JsonNode security = container.path("securityContext");
            assertThat(security.path("allowPrivilegeEscalation").asBoolean(true))
                    .isFalse();
            assertThat(security.path("readOnlyRootFilesystem").asBoolean()).isTrue();
            assertThat(security.at("/capabilities/drop/0").asText()).isEqualTo("ALL");
            assertThat(security.at("/capabilities/add").isMissingNode()).isTrue();
            assertThat(container.at("/resources/limits/memory").isMissingNode()).isFalse();
            assertThat(container.at("/livenessProbe/httpGet/path").asText()).isEqualTo("/q/health/live");
            assertThat(container.at("/readinessProbe/httpGet/path").asText()).isEqualTo("/q/health/ready");
        });
    }

    /** The complete list of the operator's permissions. Add to it only deliberately. */
    @Test
    void shouldGiveTheOperatorNoMoreThanItNeeds() {
        Set<String> granted = new TreeSet<>();
        chart.objects("leaderElection.enabled=true", "rbac.aggregateClusterRoles=false").stream()
                .filter(o -> o.path("kind").asText().endsWith("Role"))
                .forEach(role -> role.path("rules").forEach(rule -> {
                    assertThat(rule.path("nonResourceURLs").isMissingNode()).isTrue();
                    rule.path("apiGroups")
                            .forEach(group -> rule.path("resources").forEach(resource -> {
                                String verbs = texts(rule.path("verbs")).collect(Collectors.joining(","));
                                granted.add((group.asText().isEmpty() ? "core" : group.asText()) + " "
                                        + resource.asText() + " " + verbs);
                            }));
                }));
        String full = "get,list,watch,create,update,patch,delete";
        assertThat(granted)
                .containsExactlyInAnyOrder(
                        "tepui.dev tables " + full,
                        "tepui.dev storagepools " + full,
                        "tepui.dev backups " + full,
                        "tepui.dev backupschedules " + full,
                        "tepui.dev globaltables get,list,watch",
                        "tepui.dev globaltables/status get,update,patch",
                        "tepui.dev tables/status get,update,patch",
                        "tepui.dev storagepools/status get,update,patch",
                        "tepui.dev backups/status get,update,patch",
                        "tepui.dev backupschedules/status get,update,patch",
                        "tepui.dev tables/finalizers update",
                        "tepui.dev backupschedules/finalizers update",
                        "tepui.dev storagepools/finalizers update",
                        "apps statefulsets " + full,
                        "core services " + full,
                        "core configmaps " + full,
                        "core secrets " + full,
                        "policy poddisruptionbudgets " + full,
                        "networking.k8s.io networkpolicies " + full,
                        "core persistentvolumeclaims get,list,watch,create,patch,delete",
                        "core pods get,create,patch,delete",
                        "core namespaces get",
                        "apiextensions.k8s.io customresourcedefinitions get",
                        "core persistentvolumes get,list,patch",
                        "storage.k8s.io storageclasses get",
                        "authentication.k8s.io tokenreviews create",
                        "core nodes list",
                        "core namespaces list",
                        "core events create,patch,list",
                        "authorization.k8s.io localsubjectaccessreviews create",
                        "coordination.k8s.io leases get,list,watch,create,update,patch")
                .noneMatch(line -> line.contains("*"));
    }

    @Test
    void shouldBindTheRoleToTheAccountThatTheOperatorRunsAs() {
        List<JsonNode> objects = chart.objects("serviceAccount.name=tables", "leaderElection.enabled=true");
        assertThat(only("ServiceAccount", objects).at("/metadata/name").asText())
                .isEqualTo("tables");
        assertThat(only("Deployment", objects)
                        .at("/spec/template/spec/serviceAccountName")
                        .asText())
                .isEqualTo("tables");
        for (String kind : List.of("ClusterRoleBinding", "RoleBinding")) {
            assertThat(only(kind, objects).at("/subjects/0/name").asText()).isEqualTo("tables");
            assertThat(only(kind, objects).at("/subjects/0/namespace").asText()).isEqualTo("tepui-system");
        }
    }

    /**
     * Helm creates the hooks after deleting everything else, so they cannot use the operator's ServiceAccount or
     * permissions.
     */
    @Test
    void shouldReleaseTheResourcesWhenItIsUninstalled() {
        // This Helm engine does not render hooks.
        Chart shown = chart.copyWith("\"helm.sh/hook\"", "\"hook\"", temporary);
        List<JsonNode> hooks = hooks(shown, "serviceAccount.name=tables");
        JsonNode pod = only("Job", hooks).at("/spec/template/spec");
        assertThat(pod.at("/containers/0/args/0").asText()).isEqualTo("release");
        assertThat(pod.path("serviceAccountName"))
                .isEqualTo(only("ServiceAccount", hooks).at("/metadata/name"))
                .isEqualTo(only("ClusterRoleBinding", hooks).at("/subjects/0/name"));
        JsonNode rules = only("ClusterRole", hooks).path("rules");
        assertThat(rules).hasSize(2);
        assertThat(texts(rules.at("/0/verbs"))).containsExactly("get", "list", "patch");
        assertThat(texts(rules.at("/1/resources"))).containsExactly("configmaps");
        assertThat(texts(rules.at("/1/verbs"))).containsExactly("list");
        assertThat(hooks(shown, "rbac.create=false")).isEmpty();
    }

    /**
     * A sidecar that the operator opts out of would keep the Job from finishing, and a node that the operator avoids
     * would keep it from starting.
     */
    @Test
    void shouldRunTheUninstallJobWithTheOperatorsPodSettings() {
        Chart shown = chart.copyWith("\"helm.sh/hook\"", "\"hook\"", temporary);
        List<JsonNode> objects = shown.objects(
                "podAnnotations.inject=no",
                "commonAnnotations.team=storage",
                "nodeSelector.arch=amd64",
                "affinity.nodeAffinity.a=b",
                "tolerations[0].key=dedicated",
                "priorityClassName=high");
        JsonNode operator = only("Deployment", objects).at("/spec/template");
        JsonNode job = only("Job", objects).at("/spec/template");
        assertThat(operator.at("/metadata/annotations")).hasSize(2);
        assertThat(job.at("/metadata/annotations")).isEqualTo(operator.at("/metadata/annotations"));
        for (String field : List.of("nodeSelector", "affinity", "tolerations", "priorityClassName")) {
            assertThat(operator.at("/spec").has(field)).as(field).isTrue();
            assertThat(job.at("/spec").path(field))
                    .as(field)
                    .isEqualTo(operator.at("/spec").path(field));
        }
    }

    private static List<JsonNode> hooks(Chart chart, String... settings) {
        return chart.objects(settings).stream()
                .filter(o -> o.at("/metadata/annotations/hook").asText().equals("post-delete"))
                .toList();
    }

    @Test
    void shouldConfigureTheUrlAtWhichNodesReachTheOperator() {
        Map<String, String> environment = environment(chart.objects("service.port=8088"));
        assertThat(environment).containsEntry("TEPUI_PROVISIONING_URL", "http://tepui-operator.tepui-system.svc:8088");
        assertThat(environment(chart.objects()))
                .containsEntry("TEPUI_PROVISIONING_URL", "http://tepui-operator.tepui-system.svc")
                .doesNotContainKeys("TEPUI_DEFAULT_POOL_ZONES", "TEPUI_LEADER_ELECTION_ENABLED");
        JsonNode service = only("Service", chart.objects());
        JsonNode labels = only("Deployment", chart.objects()).at("/spec/template/metadata/labels");
        assertThat(service.at("/metadata/name").asText()).isEqualTo("tepui-operator");
        assertThat(service.at("/spec/selector").properties())
                .allSatisfy(label -> assertThat(labels.get(label.getKey())).isEqualTo(label.getValue()));
    }

    /** An upgrade of only the operator then restarts no member. */
    @Test
    void shouldSetTheStorageNodeImageIndependentlyOfTheOperatorImage() {
        Map<String, String> usual = environment(chart.objects());
        assertThat(environment(chart.objects("image.tag=9.9.9"))).isEqualTo(usual);
        assertThat(environment(chart.objects("image.tag=9.9.9", "storageNode.image.tag=9.9.8")))
                .containsEntry("TEPUI_NODE_IMAGE", "tepui/storage-node:9.9.8");
    }

    @Test
    void shouldTakeTheMonitoringGroupForAllItsKindsUnlessAnyKindIsListed() {
        Chart groupOnly = chart.copyWithApi("monitoring.coreos.com/v1", temporary.resolve("group"));
        Chart oneKind = groupOnly.copyWithApi(MONITORING, temporary.resolve("kind"));

        assertThat(kinds(groupOnly.objects())).contains("ServiceMonitor", "PodMonitor", "PrometheusRule");
        assertThat(kinds(oneKind.objects())).contains("ServiceMonitor").doesNotContain("PodMonitor", "PrometheusRule");
    }

    @Test
    void shouldNeedNoClusterRolesIfDefaultPoolsHaveZonesOrAreForbidden() {
        String roles = "rbac.clusterRoles=false";
        String namespaces = "watchNamespaces[0]=shop";

        assertThat(chart.text(null, roles, namespaces, "defaultPoolTemplate.create=false"))
                .contains("TEPUI_DEFAULT_POOL_CREATE");
        assertThat(chart.text(null, roles, namespaces, "defaultPoolTemplate.spec.zones[0].name=a"))
                .contains("TEPUI_DEFAULT_POOL_SPEC");
        assertThatThrownBy(() -> chart.objects(roles, namespaces)).hasMessageContaining("defaultPoolZones");
    }

    @Test
    void shouldRenderAValidDefaultPool() {
        List<JsonNode> objects = chart.objects("defaultPool.enabled=true", "defaultPool.spec.zones[0].name=a");
        Evaluator evaluator = Evaluator.of(Path.of("storagepools.tepui.dev-v1.yaml"));
        assertThat(evaluator.evaluate(only("StoragePool", objects), null)).isEmpty();
        assertThat(kinds(chart.objects())).doesNotContain("StoragePool");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replica=2",
                "replicas=-1",
                "replicas=2",
                "image.pullPolicy=Sometimes",
                "image.repository=",
                "image.digest=1234",
                "name=Tepui",
                "service.port=0",
                "serviceMonitor.interval=often",
                "podMonitor.interval=often",
                "prometheusRule.enabled=perhaps",
                "defaultPoolZones[0]=Zone_A",
                "defaultPoolTemplate.spec.zones[1].name=b",
                "defaultPoolTemplate.tls.enabled=true",
                "defaultPoolZones={a,b}",
                "defaultPoolZones={a,b,c,d}",
                "defaultPoolObjectStore.s3.region=eu-central-1",
                "defaultPoolObjectStore.allowedLocations[0]=exports",
                "defaultPoolObjectStore.recovery.policy=Restore",
                "lostVolumeAfter=soon",
                "undoPeriod=week",
                "undoPeriod=7",
                "undoPeriod=-1h",
                "authentication=required",
                "logFormat=xml",
                "defaultPool.enabled=true",
                "rbac.create=perhaps",
                "rbac.clusterRoles=false",
                "watchNamespaces[0]=Shop"
            })
    void shouldRejectValuesThatTheSchemaDoesNotAllow(String setting) {
        assertThatThrownBy(() -> chart.objects(setting)).hasMessageContaining("values don't meet the specifications");
    }

    /** The operator would ignore the field, and pools would store their backups in the wrong place. */
    @Test
    void shouldRejectAnUnknownObjectStoreField() {
        String bucket = "defaultPoolObjectStore.s3.bucket=tepui";
        assertThat(chart.objects(bucket, "defaultPoolObjectStore.allowedLocations[0]=exports"))
                .isNotEmpty();
        assertThatThrownBy(() -> chart.objects(bucket, "defaultPoolObjectStore.volumeClaim.claimName=objects"))
                .hasMessageContaining("values don't meet the specifications");
        assertThatThrownBy(() -> chart.objects(bucket, "defaultPoolObjectStore.s3.regoin=eu-central-1"))
                .hasMessageContaining("values don't meet the specifications");
    }

    /** Images are tagged with the version of the build that made them. */
    @Test
    void shouldHaveTheVersionOfTheProject() throws IOException {
        String version = Files.readString(Path.of("../pom.xml"))
                .replaceFirst("(?s).*?<artifactId>tepui</artifactId>\\s*<version>([^<-]+).*", "$1");
        JsonNode metadata = Evaluator.yaml(Chart.TEPUI.resolve("Chart.yaml"));
        assertThat(metadata.path("version").asText()).isEqualTo(version);
        assertThat(metadata.path("appVersion").asText()).isEqualTo(version);
    }

    private static Map<String, String> environment(List<JsonNode> objects) {
        return only("Deployment", objects)
                .at("/spec/template/spec/containers/0/env")
                .valueStream()
                .collect(Collectors.toMap(
                        v -> v.path("name").asText(), v -> v.path("value").asText()));
    }

    private static Stream<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText);
    }
}
