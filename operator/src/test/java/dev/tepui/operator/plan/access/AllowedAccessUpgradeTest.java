package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.PodIds;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AllowedAccessUpgradeTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String STORE = "objectStore: {s3: {bucket: backups}}";
    private static final String LISTED =
            "allowedMigrationSources: [], objectStore: {s3: {bucket: backups}, allowedLocations: [files]}";
    private static final List<Table> TABLES = List.of(
            table("migration: {source: {region: eu-west-1, tableName: Orders}}"),
            table("migration: {source: {region: eu-west-1, tableName: Carts, credentialsSecretName: aws}}"),
            table(""));

    @Test
    void shouldKeepTheSourcesOfMigrationsWithoutASecretAndAllLocations() {
        assertThat(patch(pool(STORE), ofEarlierRelease(pool(STORE)), TABLES))
                .contains("{'allowedMigrationSources':['eu-west-1/Orders'],'objectStore':{'allowedLocations':['*']}}");
    }

    @Test
    void shouldListTheRegionsOfMoreSourcesThanTheSpecHolds() {
        List<Table> tables = IntStream.rangeClosed(0, 100)
                .mapToObj(i -> table("migration: {source: {region: eu-west-1, tableName: table" + i + "}}"))
                .toList();

        assertThat(patch(pool(""), ofEarlierRelease(pool("")), tables))
                .contains("{'allowedMigrationSources':['eu-west-1/*']}");
    }

    @Test
    void shouldLeaveASpecThatListsBothOrUsesNeither() {
        assertThat(patch(pool(LISTED), ofEarlierRelease(pool(STORE)), TABLES)).isEmpty();
        assertThat(patch(pool(""), ofEarlierRelease(pool("")), List.of())).isEmpty();
    }

    @Test
    void shouldOpenNoPoolThatIsNewOrOmitsAFieldLater() {
        StoragePool recreated = pool(STORE);
        recreated.getMetadata().setUid("another");

        assertThat(AllowedAccessUpgrade.specPatch(pool(STORE), List.of(), () -> TABLES))
                .isEmpty();
        assertThat(patch(recreated, ofEarlierRelease(pool(STORE)), TABLES)).isEmpty();
        assertThat(List.of("", STORE, LISTED))
                .allSatisfy(before -> assertThat(patch(pool(STORE), ofThisRelease(pool(before)), TABLES))
                        .isEmpty());
    }

    private static Optional<String> patch(StoragePool pool, ConfigMap members, List<Table> tables) {
        return AllowedAccessUpgrade.specPatch(pool, List.of(members), () -> tables)
                .map(patch -> patch.toString().replace('"', '\''));
    }

    private static ConfigMap ofThisRelease(StoragePool pool) {
        NodeDefaults defaults = new NodeDefaults(
                "node",
                List.of(),
                "http://tepui-operator.tepui-system.svc",
                "",
                new PoolEgress(null, null, null),
                PodIds.OF_IMAGE);
        return DesiredPool.of(pool, defaults, DesiredTls.NONE, Map.of(), List.of()).shared().stream()
                .filter(object -> object.getMetadata().getName().equals("default-node"))
                .map(ConfigMap.class::cast)
                .findFirst()
                .orElseThrow();
    }

    private static ConfigMap ofEarlierRelease(StoragePool pool) {
        ConfigMap members = ofThisRelease(pool);
        members.getData().keySet().removeIf(name -> name.contains("_ALLOWED_"));
        return members;
    }

    private static StoragePool pool(String spec) {
        return YAML.unmarshal(
                "metadata: {namespace: shop, name: default, uid: one}\nspec: {zones: [{name: a}], " + spec + "}",
                StoragePool.class);
    }

    private static Table table(String spec) {
        return YAML.unmarshal("spec: {" + spec + "}", Table.class);
    }
}
