package dev.tepui.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.PoolStorageGrowth;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DefaultPoolTest {
    private static StoragePoolSpec template(String json, List<String> zones, PoolObjectStore storeOrNull) {
        return DefaultPool.template(
                json,
                new DefaultPool.Settings(zones, Optional.ofNullable(storeOrNull), Optional.empty(), Optional.empty()));
    }

    private static StoragePoolSpec selfManaged(String json, int nodes) {
        DefaultGrowth growth = new DefaultGrowth(8, Optional.empty());
        DefaultPool.Settings settings =
                new DefaultPool.Settings(List.of(), Optional.empty(), Optional.of("eu-west-1"), Optional.of(growth));
        return DefaultPool.of("shop", DefaultPool.template(json, settings), List.of(), nodes)
                .getSpec();
    }

    @Test
    void shouldExpandVolumesToWhatTheMemoryServes() {
        assertThat(List.of("512Mi", "1Gi", "2Gi", "4Gi"))
                .extracting(memory -> selfManaged("{\"resources\": {\"limits\": {\"memory\": \"" + memory + "\"}}}", 3)
                        .storage
                        .growth()
                        .limit()
                        .toString())
                .containsExactly("25Gi", "100Gi", "350Gi", "850Gi");
    }

    @Test
    void shouldManageItselfByDefault() {
        StoragePoolSpec spec = selfManaged("{}", 3);

        assertThat(spec.storage.growth()).isEqualTo(new PoolStorageGrowth(new Quantity("100Gi"), 60, 50));
        assertThat(spec.storage.whenScaled()).isEqualTo("Delete");
        assertThat(spec.autoscaling).isEqualTo(new PoolAutoscaling(1, 8, true, null));
        assertThat(spec.region).isEqualTo("eu-west-1");
    }

    @Test
    void shouldAwaitNodesOnlyIfTheOperatorChoseOneMember() {
        assertThat(selfManaged("{}", 2).autoscaling.zones()).isEqualTo(3);
        assertThat(selfManaged("{\"zones\": [{\"name\": \"a\", \"nodeSelector\": {}}]}", 2)
                        .autoscaling
                        .zones())
                .isNull();
    }

    @Test
    void shouldPreferTheTemplateToSelfManagement() {
        StoragePoolSpec spec =
                selfManaged("{\"cells\": 10, \"region\": \"us-east-1\", \"storage\": {\"whenScaled\": \"Retain\"}}", 3);
        StoragePoolSpec own = selfManaged("{\"autoscaling\": {\"minCells\": 2, \"maxCells\": 3}}", 1);

        assertThat(spec.autoscaling).isEqualTo(new PoolAutoscaling(10, 10, true, null));
        assertThat(spec.region).isEqualTo("us-east-1");
        assertThat(spec.storage.whenScaled()).isEqualTo("Retain");
        assertThat(own.autoscaling).isEqualTo(new PoolAutoscaling(2, 3, null, null));
        assertThat(own.storage.growth()).isNull();
    }

    private static final String ALLOWED = "TEPUI_OBJECT_STORE_ALLOWED_LOCATIONS";

    private static PoolObjectStore store(String yaml) {
        return Serialization.unmarshal(yaml, PoolObjectStore.class);
    }

    private static String allowedIn(String template) {
        return AllowedAccess.of(DefaultPool.of("shop", template("{}", List.of("a"), store(template)), List.of(), 3))
                .environment()
                .get(ALLOWED);
    }

    @Test
    void shouldConfineANewPoolInTheSharedStore() {
        assertThat(allowedIn("s3: {bucket: shared}")).isEqualTo("shared/shop.default");
        assertThat(allowedIn("s3: {bucket: shared, prefix: tepui}")).isEqualTo("shared/tepui/shop.default");
        assertThat(allowedIn("volumeClaim: {claimName: objects}")).isEqualTo("shop.default");
    }

    @Test
    void shouldUseTheLocationsOfTheTemplate() {
        assertThat(allowedIn("s3: {bucket: shared}\nallowedLocations: ['files/{namespace}', seed]"))
                .isEqualTo("files/shop,seed");
        assertThat(allowedIn("s3: {bucket: shared}\nallowedLocations: ['*']")).isEqualTo("*");
    }

    @Test
    void shouldAllowNoSourceAndOnlyTheOwnFolderInAPoolThatListsNone() {
        StoragePool pool = DefaultPool.of("shop", new StoragePoolSpec(), List.of(), 3);
        pool.getMetadata().setName("orders");
        pool.getSpec().objectStore = store("s3: {bucket: shared}");

        assertThat(AllowedAccess.of(pool).environment())
                .containsOnly(entry(ALLOWED, "shared/shop.orders"), entry("TEPUI_ALLOWED_MIGRATION_SOURCES", "none"));
    }

    @Test
    void shouldPassTheArchiveIntervalOfTheTemplateToTheMembers() {
        StoragePool pool = DefaultPool.of("shop", new StoragePoolSpec(), List.of(), 3);
        pool.getSpec().objectStore =
                ObjectStoreAccess.confined(store("s3: {bucket: shared}\narchiveIntervalSeconds: 10"), "shop");

        assertThat(ObjectStoreAccess.environment(pool)).containsEntry("TEPUI_ARCHIVE_SECONDS", "10");
    }

    @Test
    void shouldTakeEveryFieldOfTheTemplate() throws IOException {
        JsonNode spec = Serialization.unmarshal(
                        Files.readString(Path.of("../crds/src/test/resources/pools/valid-every-field.yaml")),
                        JsonNode.class)
                .get("spec");

        StoragePool pool = DefaultPool.of("shop", template(spec.toString(), List.of("other"), null), List.of(), 3);

        assertThat(pool.getSpec())
                .usingRecursiveComparison()
                .ignoringFields("objectStore.allowedLocations")
                .isEqualTo(Serialization.unmarshal(spec.toString(), StoragePoolSpec.class));
    }

    @Test
    void shouldCompleteTheTemplateForEachNamespace() {
        StoragePoolSpec template = template(
                "{\"tls\": {}, \"objectStore\": {\"s3\": {\"bucket\": \"own\"}}}",
                List.of(),
                store("s3: {bucket: other}"));
        DefaultPool.of("first", template, List.of(), 3);

        StoragePoolSpec spec =
                DefaultPool.of("shop", template, List.of("x", "y", "z"), 3).getSpec();

        assertThat(spec.tls.enabled()).isTrue();
        assertThat(spec.zones).hasSize(3);
        assertThat(spec.objectStore.allowedLocations()).containsExactly("own/shop.default");
    }

    @Test
    void shouldRejectAMisspelledField() {
        assertThatThrownBy(() -> template("{\"tsl\": {}}", List.of(), null)).hasMessageContaining("tsl");
        assertThatThrownBy(() -> template("{\"tls\": {\"plain\": \"Closed\"}}", List.of(), null))
                .hasMessageContaining("\"plain\"");
    }

    @Test
    void shouldSpreadEachCellOverThreeNodesIfZonesAreMissing() {
        StoragePoolSpec template =
                template("{\"podTemplate\": {\"spec\": {\"priorityClassName\": \"high\"}}}", List.of(), null);

        StoragePoolSpec spec =
                DefaultPool.of("shop", template, List.of("x", "y"), 3).getSpec();

        assertThat(spec.zones).hasSize(3).allMatch(zone -> zone.nodeSelector().isEmpty());
        assertThat(spec.podTemplate.spec().priorityClassName()).isEqualTo("high");
        assertThat(spec.podTemplate.spec().topologySpreadConstraints())
                .singleElement()
                .satisfies(rule -> {
                    assertThat(rule.getTopologyKey()).isEqualTo("kubernetes.io/hostname");
                    assertThat(rule.getMatchLabelKeys()).containsExactly("apps.kubernetes.io/pod-index");
                });
    }

    /** Kubernetes rejects a pod with two such constraints. */
    @Test
    void shouldKeepTheTemplatesOwnConstraintForNodes() {
        StoragePoolSpec template = template("""
                {"podTemplate": {"spec": {"topologySpreadConstraints": [
                  {"topologyKey": "kubernetes.io/hostname", "maxSkew": 2, "whenUnsatisfiable": "DoNotSchedule"}]}}}
                """, List.of(), null);

        assertThat(DefaultPool.of("shop", template, List.of(), 3).getSpec().podTemplate)
                .isEqualTo(template.podTemplate);
    }

    @Test
    void shouldUseOneMemberOnTwoNodes() {
        StoragePoolSpec spec = DefaultPool.of("shop", new StoragePoolSpec(), List.of("x", "y"), 2)
                .getSpec();

        assertThat(spec.zones).containsExactly(new PoolZone("a", Map.of()));
        assertThat(spec.podTemplate).isNull();
    }
}
