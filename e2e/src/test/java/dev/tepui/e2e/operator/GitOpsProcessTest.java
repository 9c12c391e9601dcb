// This file may be long, because its cases share an operator process, which is slow to start.
package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.NAMESPACE;
import static dev.tepui.e2e.operator.OperatorUnderTest.POOL;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tepui.e2e.pool.FakePool;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the operator with a GitOps tool that continuously applies and diffs manifests: drift, health reporting, and
 * changes by other actors.
 */
@OperatorSuite
@Timeout(600)
class GitOpsProcessTest {
    private static final ObjectMapper YAML = new YAMLMapper();
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final String TOOL = "argocd-controller";
    /** Without force, so a field that another manager has taken over causes a conflict. */
    private static final String AS_TOOL = "fieldManager=" + TOOL;

    private static final String OPERATOR = "tepui-operator";
    private static final String STATEFUL_SET = "/apis/apps/v1/namespaces/shop/statefulsets/default-a";
    private static final String SERVICE = "/api/v1/namespaces/shop/services/default";
    private static final String BUDGET = "/apis/policy/v1/namespaces/shop/poddisruptionbudgets/default";
    private static final String SECRETS = "/api/v1/namespaces/shop/secrets";
    private static final String EVENTS = "/api/v1/namespaces/shop/events";
    private static final String PAUSE = "{\"metadata\":{\"annotations\":{\"tepui.dev/paused\":\"true\"}}}";
    private static final String SKIP = "{\"metadata\":{\"annotations\":{\"tepui.dev/recovery-policy\":\"Skip\"}}}";

    /** These Secrets have random contents that never change. */
    private static final Set<String> MADE_ONCE = Set.of(SECRETS + "/default-admin", SECRETS + "/default-credentials");
    /** Not written by server-side apply: keys and events are created once, and a pod only as a dry run. */
    private static final Set<String> CREATED = Set.of(
            "POST " + SECRETS,
            // The operator's own CA, in the operator's namespace.
            "POST /api/v1/namespaces/default/secrets",
            "POST " + EVENTS,
            "POST /api/v1/namespaces/shop/pods");
    /** The operator also patches to remove its finalizer from a deleted object. */
    private static final String FINALIZERS_OF = "PATCH /apis/tepui.dev/v1alpha1/namespaces/shop/";

    private static final String REFRESH = Boolean.getBoolean(Slow.PROPERTY) ? "50ms" : "250ms";
    private static final int RECONCILES = Boolean.getBoolean(Slow.PROPERTY) ? 1_000 : 30;

    @TempDir
    private static Path directory;

    private static OperatorUnderTest operator;
    private static ApiClient api;
    private static FakePool pool;
    /** The pool as returned by the first apply. */
    private static JsonNode newPool;

    @BeforeAll
    static void startOperatorAndApplyThePool() throws IOException, InterruptedException {
        operator = new OperatorUnderTest(
                directory,
                Map.of("TEPUI_POOL_REFRESH", REFRESH, "TEPUI_TABLE_REFRESH", REFRESH, "TEPUI_TABLE_RENAMING", "10s"));
        api = operator.api();
        pool = operator.pool();
        pool.reportProtection();
        api.apply(SECRETS + "/keys", text("gitops/keys.yaml"));
        newPool = api.apply(POOL, text("gitops/pool.yaml"), AS_TOOL);
        operator.awaitReady(POOL);
    }

    /** Otherwise the operator would refresh the tables of all earlier tests several times a second. */
    @AfterEach
    void pauseTables() throws IOException, InterruptedException {
        for (JsonNode table : api.get(TABLES.replaceAll("/$", "")).path("items")) {
            if (!table.at("/metadata/annotations").has("tepui.dev/paused")) {
                api.mergePatch(TABLES + table.at("/metadata/name").asText(), PAUSE);
            }
        }
    }

    @AfterAll
    static void stopOperator() {
        operator.close();
    }

    /** Further reconciles write nothing, and earlier writes do not conflict with the manifests. */
    @Test
    void shouldNotModifyAppliedResources() throws Exception {
        apply("everything", text("gitops/table.yaml"));
        awaitCurrent(TABLES + "everything", "Everything");
        // A change that the operator observes but did not make.
        api.mergePatch(STATEFUL_SET, "{\"metadata\": {\"annotations\": {\"owner\": \"other\"}}}");
        awaitQuiet();
        Map<String, JsonNode> before = api.objects(NAMESPACE);
        int writes = operator.requests().writesOfOperator().size();
        long declarations = pool.declarations("Everything");

        awaitReconciles(RECONCILES);

        assertThat(operator.requests().writesOfOperator()).hasSize(writes);
        assertThat(api.objects(NAMESPACE)).isEqualTo(before).hasSizeGreaterThan(12);
        assertThat(pool.declarations("Everything")).isEqualTo(declarations);
        ObjectNode wholePool = (ObjectNode) YAML.readTree(text("gitops/pool.yaml"));
        addMissing(wholePool.withObject("/spec"), YAML.readTree(text("gitops/pool-defaults.yaml")));
        shouldShowNoDrift(POOL, "gitops/pool.yaml", wholePool);
        shouldShowNoDrift(TABLES + "everything", "gitops/table.yaml", YAML.readTree(text("gitops/table.yaml")));
    }

    /** Neither kubectl diff nor a sync of a GitOps tool would show a difference. */
    private static void shouldShowNoDrift(String path, String manifest, JsonNode expected) throws Exception {
        ObjectNode live = (ObjectNode) api.get(path);
        String version = live.at("/metadata/resourceVersion").asText();
        assertThat(api.apply(path, text(manifest), AS_TOOL + "&dryRun=All")).isEqualTo(live);
        assertThat(api.apply(path, text(manifest), AS_TOOL)
                        .at("/metadata/resourceVersion")
                        .asText())
                .isEqualTo(version);

        Map<String, Set<String>> managers = FieldManagers.of(live);
        assertThat(managers).containsOnlyKeys(TOOL + " Apply", OPERATOR + " Apply", OPERATOR + " Apply status");
        assertThat(managers.get(TOOL + " Apply"))
                .allMatch(field -> field.startsWith("spec.") || field.matches("metadata\\.(labels|annotations)\\..*"));
        assertThat(managers.get(OPERATOR + " Apply"))
                .hasSize(1)
                .allMatch(field -> field.startsWith("metadata.finalizers."));
        assertThat(managers.get(OPERATOR + " Apply status")).allMatch(field -> field.startsWith("status."));

        live.remove("status");
        live.withObject("/metadata")
                .remove(List.of("creationTimestamp", "finalizers", "generation", "managedFields", "resourceVersion"));
        live.withObject("/metadata").remove("uid");
        assertThat(live).isEqualTo(expected);
    }

    private static void addMissing(ObjectNode object, JsonNode defaults) {
        defaults.properties().forEach(field -> {
            JsonNode present = object.get(field.getKey());
            if (present == null) {
                object.set(field.getKey(), field.getValue());
            } else {
                addMissing((ObjectNode) present, field.getValue());
            }
        });
    }

    /** Two managers that want different values for a field would overwrite each other forever. */
    @Test
    void shouldBeTheSoleManagerOfItsObjectsAndUseApply() throws Exception {
        Map<String, JsonNode> objects = api.objects(NAMESPACE);
        objects.keySet().removeIf(path -> path.contains("/tables/") || path.contains("/events/"));
        objects.remove(SECRETS + "/keys");
        assertThat(objects).hasSizeGreaterThan(8);

        objects.forEach((path, object) -> {
            Map<String, Set<String>> managers = FieldManagers.of(object);
            Set<String> seen = new HashSet<>();
            managers.values()
                    .forEach(fields -> fields.forEach(field -> assertThat(seen.add(field))
                            .as(path + ": only one manages " + field)
                            .isTrue()));
            if (!MADE_ONCE.contains(path)) {
                assertThat(managers).as(path).containsKey(OPERATOR + " Apply");
                assertThat(managers.keySet()).as(path).allMatch(manager -> !manager.startsWith(OPERATOR + " Update"));
            }
        });
        assertThat(operator.requests().writesOfOperator())
                .filteredOn(write -> !write.isApply())
                .allMatch(write -> CREATED.contains(write.request())
                        || write.request().startsWith(FINALIZERS_OF)
                                && write.contentType().equals("application/json-patch+json"));
    }

    /** Another controller's writes to a table's status must not cause repeated rewrites. */
    @Test
    void shouldPreserveAConditionOfAnotherController() throws Exception {
        apply("audited", table("audited", ""));
        awaitCurrent("audited");

        api.apply(TABLES + "audited/status", """
                apiVersion: tepui.dev/v1alpha1
                kind: Table
                metadata: {name: audited}
                status:
                  conditions:
                  - type: Audited
                    status: "True"
                    reason: Clean
                    message: ""
                    lastTransitionTime: "2026-01-01T00:00:00Z"
                """, "fieldManager=auditor");

        shouldBeSteady("audited", table("audited", ""));
        assertThat(operator.condition(TABLES + "audited", "Audited")
                        .path("reason")
                        .asText())
                .isEqualTo("Clean");
    }

    /** The resource is the source of truth: the operator restores lost or changed pool state. */
    @Test
    void shouldRepairOutOfBandChanges() throws Exception {
        apply("drifted", table("drifted", ""));
        awaitCurrent("drifted");

        api.mergePatch(TABLES + "drifted", SKIP);
        pool.lose("drifted");
        api.delete(SERVICE);
        api.mergePatch(BUDGET, "{\"spec\":{\"minAvailable\":1}}");

        patiently().until(() -> pool.tableNames().contains("drifted"));
        patiently().until(() -> api.get(SERVICE).has("spec"));
        patiently().until(() -> api.get(BUDGET).at("/spec/minAvailable").asInt() == 2);
    }

    /** Lost state is not restored while the table is paused. A reconcile request is handled afterwards. */
    @Test
    void shouldSkipAPausedTableAndReconcileOnRequest() throws Exception {
        apply("paused", table("paused", ""));
        awaitCurrent("paused");
        awaitQuiet();
        api.mergePatch(TABLES + "paused", PAUSE);
        operator.awaitReason(TABLES + "paused", "Paused", "PausedByAnnotation");

        api.mergePatch(TABLES + "paused", SKIP);
        pool.lose("paused");
        api.mergePatch(
                TABLES + "paused", "{\"metadata\":{\"annotations\":{\"tepui.dev/reconcile-requested-at\":\"now\"}}}");
        long reads = pool.statusReads();
        patiently().until(() -> pool.statusReads() >= reads + 10);
        assertThat(pool.tableNames()).doesNotContain("paused");
        assertThat(handled("paused")).isNotEqualTo("now");

        api.mergePatch(TABLES + "paused", "{\"metadata\":{\"annotations\":{\"tepui.dev/paused\":null}}}");
        patiently().until(() -> handled("paused").equals("now"));
        assertThat(pool.tableNames()).contains("paused");
        assertThat(api.get(TABLES + "paused").at("/status/conditions").toString())
                .doesNotContain("Paused");
    }

    private static String handled(String name) throws Exception {
        return api.get(TABLES + name).at("/status/lastHandledReconcileAt").asText();
    }

    /** In ACK, an absent list deletes everything that it could contain. */
    @Test
    void shouldDistinguishAnAbsentListFromAnEmptyOne() throws Exception {
        apply("lists", table("lists", """
                  tags: [{key: team, value: shop}]
                  globalSecondaryIndexes:
                  - indexName: by-state
                    keySchema: [{attributeName: state, keyType: HASH}]
                    projection: {projectionType: ALL}
                  streamSinks: [{name: billing, url: "http://billing.shop.svc/changes"}]
                """));
        awaitCurrent("lists");

        apply("lists", table("lists", ""));
        awaitCurrent("lists");
        shouldBeSteady("lists", table("lists", ""));
        assertThat(pool.definition("lists").path("Tags")).hasSize(1);
        assertThat(pool.table("lists").path("globalSecondaryIndexes")).hasSize(1);
        assertThat(pool.table("lists").path("streamSinks")).hasSize(1);

        String empty = table("lists", """
                  tags: []
                  globalSecondaryIndexes: []
                  localSecondaryIndexes: []
                  streamSinks: []
                  tableReplicas: []
                """);
        apply("lists", empty);
        awaitCurrent("lists");
        shouldBeSteady("lists", empty);
        assertThat(pool.definition("lists").path("Tags")).isEmpty();
        assertThat(pool.table("lists").path("globalSecondaryIndexes")).isEmpty();
        assertThat(pool.table("lists").path("streamSinks")).isEmpty();
    }

    /** Without windows, restarts may begin at any time. Without tolerations, pods have only injected ones. */
    @Test
    void shouldTreatAnEmptyPoolListAsAbsent() throws Exception {
        String none = text("gitops/pool.yaml")
                .replaceFirst("(?s)maintenanceWindows:.*?tolerations: \\[\\]", "maintenanceWindows: []");
        assertThat(none).contains("maintenanceWindows: []").doesNotContain("\n  tolerations:");
        String version = api.get(STATEFUL_SET).at("/metadata/resourceVersion").asText();

        JsonNode applied = api.apply(POOL, none, AS_TOOL);
        awaitCurrent(POOL, "lists");

        assertThat(applied.at("/spec").has("tolerations")).isFalse();
        assertThat(applied.at("/spec/maintenanceWindows")).isEqualTo(YAML.createArrayNode());
        assertThat(api.get(POOL).path("spec")).isEqualTo(applied.path("spec"));
        assertThat(api.get(STATEFUL_SET).at("/metadata/resourceVersion").asText())
                .isEqualTo(version);
        api.apply(POOL, text("gitops/pool.yaml"), AS_TOOL);
    }

    @Test
    void shouldBeReadableByKstatus() throws Exception {
        assertThat(Kstatus.of(newPool)).isEqualTo(Kstatus.IN_PROGRESS);
        JsonNode ready = patiently().until(() -> api.get(POOL), read -> Kstatus.of(read) == Kstatus.CURRENT);
        assertThat(ArgoHealth.of(ready).status()).isEqualTo("Healthy");

        assertThat(Kstatus.of(apply("states", table("states", "")))).isEqualTo(Kstatus.IN_PROGRESS);
        awaitCurrent("states");
        JsonNode changed = apply("states", table("states", "  deletionProtectionEnabled: true\n"));
        assertThat(Kstatus.of(changed)).isEqualTo(Kstatus.IN_PROGRESS);
        awaitCurrent("states");

        apply("second", table("states", "").replace("  name: states", "  name: second"));
        patiently().until(() -> Kstatus.of(api.get(TABLES + "second")), Kstatus.FAILED::equals);
        assertThat(ArgoHealth.of(api.get(TABLES + "second")).status()).isEqualTo("Degraded");

        api.delete(TABLES + "states");
        assertThat(Kstatus.of(api.get(TABLES + "states"))).isEqualTo(Kstatus.TERMINATING);
    }

    /** The resource is deleted and recreated, for example by a mistake in Git. The items are preserved. */
    @ParameterizedTest
    @ValueSource(strings = {"tepui.dev/deletion-policy", "services.k8s.aws/deletion-policy"})
    void shouldAdoptARetainedTableAgain(String annotation) throws Exception {
        String name = "retained-" + annotation.charAt(0);
        String manifest =
                table(name, "").replace("metadata:", "metadata:\n  annotations: {" + annotation + ": retain}");
        apply(name, manifest);
        String id = awaitCurrent(name).at("/status/tableID").asText();
        pool.fill(name, 3);
        api.delete(TABLES + name);
        operator.awaitGone(TABLES + name);
        assertThat(pool.tableNames()).contains(name);

        shouldHaveTheItems(apply(name, manifest), id);
        patiently().untilAsserted(() -> assertThat(events(name)).contains("Retained", "Adopted"));
        api.mergePatch(TABLES + name, "{\"metadata\": {\"annotations\": {\"" + annotation + "\": \"delete\"}}}");
        api.delete(TABLES + name);
        operator.awaitGone(TABLES + name);
        assertThat(pool.tableNames()).doesNotContain(name);
    }

    /** A rename in Git briefly involves two resources. Tools create and delete them in either order. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepTheItemsWhenAResourceIsRenamed(boolean deletedFirst) throws Exception {
        String name = "renamed-" + deletedFirst;
        String manifest = table(name, "  deletionProtectionEnabled: " + !deletedFirst + "\n");
        apply(name, manifest);
        String id = awaitCurrent(name).at("/status/tableID").asText();
        pool.fill(name, 3);

        if (deletedFirst) {
            api.delete(TABLES + name);
        }
        JsonNode renamed = apply("now-" + name, manifest.replace("  name: " + name, "  name: now-" + name));
        api.delete(TABLES + name);
        operator.awaitGone(TABLES + name);
        shouldHaveTheItems(renamed, id);
        patiently().untilAsserted(() -> assertThat(events("now-" + name)).contains("Adopted"));
        assertThat(events("now-" + name)).doesNotContain("NameInUse");
    }

    /** Manifests as in ACK's documentation, with only the apiVersion changed. */
    @TestFactory
    Stream<DynamicTest> shouldTakeManifestsOfAck() throws Exception {
        List<AckManifest> manifests = AckManifest.all();
        assertThat(manifests).isNotEmpty();
        for (AckManifest manifest : manifests) {
            apply(manifest.name(), manifest.text());
        }
        return manifests.stream()
                .map(manifest -> DynamicTest.dynamicTest(manifest.name(), () -> shouldServe(manifest)));
    }

    private static void shouldServe(AckManifest manifest) throws Exception {
        String path = TABLES + manifest.name();
        JsonNode table = awaitCurrent(manifest.name());

        assertThat(table.at("/status/tableStatus").asText()).isEqualTo("ACTIVE");
        assertThat(operator.condition(path, "Ready").path("status").asText()).isEqualTo("True");
        assertThat(operator.condition(path, "ACK.ResourceSynced").path("status").asText())
                .isEqualTo("True");
        String advice = operator.condition(path, "ACK.Advisory").path("message").asText();
        List<String> advised = Stream.of(advice.split("\\.( |$)"))
                .filter(sentence -> !sentence.isEmpty())
                .map(sentence -> sentence.substring(0, sentence.indexOf(": ")))
                .toList();
        assertThat(advised).containsExactlyInAnyOrderElementsOf(manifest.advisedFields());
    }

    /** Asserts that the table with this ID belongs to the resource and has three items. */
    private static void shouldHaveTheItems(JsonNode resource, String id) {
        String path = TABLES + resource.at("/metadata/name").asText();
        patiently().until(() -> api.get(path).at("/status/itemCount").asInt(), Integer.valueOf(3)::equals);
        JsonNode inPool = pool.table(resource.at("/spec/tableName").asText());
        assertThat(inPool.path("id").asText()).isEqualTo(id);
        assertThat(inPool.path("resource")).isEqualTo(resource.at("/metadata/uid"));
    }

    private static List<String> events(String name) throws Exception {
        return api.get(EVENTS)
                .path("items")
                .valueStream()
                .filter(event -> event.at("/involvedObject/name").asText().equals(name))
                .map(event -> event.path("reason").asText())
                .toList();
    }

    /** Asserts that the spec is unchanged, and that nothing tries to modify it or the table. */
    private static void shouldBeSteady(String name, String manifest) throws Exception {
        awaitQuiet();
        String version = api.get(TABLES + name).at("/metadata/resourceVersion").asText();
        long declarations = pool.declarations(name);

        awaitReconciles(5);

        JsonNode table = api.get(TABLES + name);
        assertThat(table.path("spec")).isEqualTo(YAML.readTree(manifest).path("spec"));
        assertThat(table.at("/metadata/resourceVersion").asText()).isEqualTo(version);
        assertThat(pool.declarations(name)).isEqualTo(declarations);
    }

    private static JsonNode apply(String name, String manifest) throws IOException, InterruptedException {
        return api.apply(TABLES + name, manifest, AS_TOOL);
    }

    private static JsonNode awaitCurrent(String name) {
        return awaitCurrent(TABLES + name, name);
    }

    /** Waits until kstatus reports the object as current. Completes the table's indexes immediately. */
    private static JsonNode awaitCurrent(String path, String tableName) {
        return patiently()
                .until(
                        () -> {
                            pool.finish(tableName);
                            return api.get(path);
                        },
                        object -> Kstatus.of(object) == Kstatus.CURRENT);
    }

    /** Waits until the operator has reconciled several times without writing anything. */
    private static void awaitQuiet() {
        patiently().until(() -> {
            int writes = operator.requests().writesOfOperator().size();
            awaitReconciles(3);
            return operator.requests().writesOfOperator().size() == writes;
        });
    }

    /** The machine may be busy, and a thousand reconciles take a minute. */
    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(300));
    }

    private static void awaitReconciles(int times) throws IOException, InterruptedException {
        long pools = pool.statusReads() + times;
        operator.awaitTableReconciliations(times);
        patiently().until(() -> pool.statusReads() >= pools);
    }

    private static String table(String name, String more) {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: Table
                metadata:
                  name: %1$s
                spec:
                  tableName: %1$s
                  billingMode: PAY_PER_REQUEST
                  attributeDefinitions:
                  - {attributeName: customer, attributeType: S}
                  - {attributeName: state, attributeType: S}
                  keySchema: [{attributeName: customer, keyType: HASH}]
                """.formatted(name) + more;
    }

    private static String text(String resource) throws IOException {
        return Files.readString(RESOURCES.resolve(resource));
    }
}
