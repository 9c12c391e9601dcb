package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.kept.PurgeRequest;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Deletes a Table that has items, an index, a stream, a sink and PITR in the ways that people and GitOps tools do. */
class UndoneDeletionTest {
    private static final int BATCH = 10;

    private final Receiver receiver = new Receiver();
    private KubernetesClient kubernetes;
    private DynamoDbClient client;
    private String namespace;
    private String poolRef = "";
    private String name;
    private TableStatus original;
    private Instant earliestRecoveryPoint;
    private int items;

    @AfterEach
    void close() {
        receiver.close();
        if (client != null) {
            client.close();
        }
    }

    @ClusterTest
    @Timeout(300)
    void shouldLoseNothingUntilTheUserAsksForIt(TestCluster cluster) {
        create(cluster, TestCluster.NAMESPACE);
        client = cluster.dynamoDb();
        fill();

        renameAndRevert();
        deleteAndRevertABackup();
        deleteWithAnUnknownPolicyWhileTheSinkIsBehind();
        apply(name);
        assertIsWhole(name);
        deleteAndRemoveAStalledSink();
        createAndDeleteWithTheSdk();
        purgeAndStartEmpty();
        removeTheFinalizerWhileASinkIsStalled();
    }

    @SystemTest
    @ClusterTest
    @Timeout(300)
    void shouldBringBackTheDataOfATenant(TestCluster cluster) {
        asTenant(cluster, tenant -> {
            renameAndRevert();
            deleteWithAnUnknownPolicyWhileTheSinkIsBehind();
            apply(name);
            assertIsWhole(name);
            String backup = applyBackup();

            recreate(tenant, () -> {});

            assertThat(applyBackup()).isEqualTo(backup);
            deleteAndRemoveAStalledSink();
            purgeAndStartEmpty();
        });
    }

    /** The namespace waits a minute for the receiver. */
    @Slow
    @ClusterTest
    @Timeout(300)
    void shouldDeliverTheLastChangesWhenANamespaceReturnsWithItsReceiver(TestCluster cluster) {
        asTenant(cluster, tenant -> {
            receiver.stop();
            put();

            recreate(tenant, receiver::restart);
        });
    }

    private void asTenant(TestCluster cluster, Consumer<TenantNamespace> steps) {
        try (var tenant = new TenantNamespace(cluster, "team")) {
            TenantNamespace.share(
                    cluster,
                    "{'namespace': '%s', 'allowedDestinations': ['http://%s']}"
                            .formatted(tenant.name, receiver.url().getAuthority()));
            poolRef = TenantNamespace.POOL_REF;
            create(cluster, tenant.name);
            client = tenant.client();
            fill();
            steps.accept(tenant);
        } finally {
            cluster.patchPool("{\"spec\": {\"sharing\": null}}");
        }
    }

    private void recreate(TenantNamespace tenant, Runnable meanwhile) {
        tenant.delete();
        meanwhile.run();
        tenant.label(true);
        apply(name);
        client.close();
        client = tenant.client();
        assertIsWhole(name);
    }

    private void create(TestCluster cluster, String inNamespace) {
        kubernetes = cluster.cluster().client();
        namespace = inNamespace;
        name = cluster.uniqueName("undone");
        original = apply(name);
    }

    private void fill() {
        put();
        // Until there is a recovery point, the API reports the second in which the table was created.
        Instant created =
                client.describeTable(table -> table.tableName(name)).table().creationDateTime();
        earliestRecoveryPoint = patiently().until(this::earliestRecoveryPoint, created::isBefore);
    }

    /** Like {@code kubectl delete && kubectl apply}, and like a prune that is reverted. */
    private void renameAndRevert() {
        table(name).delete();
        awaitGone(name);
        assertThat(client.listTables().tableNames()).doesNotContain(name);
        KeptList.Entry kept = awaitKeptTable().entries().getFirst();
        assertThat(Duration.between(Instant.parse(kept.deletedAt()), Instant.parse(kept.keptUntil())))
                .hasDays(7);
        apply(name + "-renamed");
        assertIsWhole(name + "-renamed");

        table(name + "-renamed").delete();
        awaitGone(name + "-renamed");
        apply(name);
        assertIsWhole(name);
    }

    private void deleteAndRevertABackup() {
        String arn = applyBackup();
        backup().delete();
        patiently().until(() -> backup().get() == null);
        assertThat(client.listBackups(list -> list.tableName(name)).backupSummaries())
                .isEmpty();

        assertThat(applyBackup()).isEqualTo(arn);
    }

    private void deleteWithAnUnknownPolicyWhileTheSinkIsBehind() {
        patch("{'metadata': {'annotations': {'tepui.dev/deletion-policy': 'keep'}}}");
        table(name).delete();
        awaitReason("UnknownDeletionPolicy");
        receiver.stop();
        put();

        patch("{'metadata': {'annotations': {'tepui.dev/deletion-policy': null}}}");
        awaitReason("DrainingSinks");
        receiver.restart();

        awaitGone(name);
        assertThat(receiver.changes()).isEqualTo(items);
    }

    private void deleteAndRemoveAStalledSink() {
        deleteWhileTheSinkIsStalled();

        patch("{'spec': {'streamSinks': []}}");

        awaitGone(name);
        receiver.restart();
    }

    private void createAndDeleteWithTheSdk() {
        TestCluster.createTable(client, name);
        client.waiter().waitUntilTableExists(table -> table.tableName(name), DynamoDbClients::pollQuickly);
        assertThat(count(null)).isZero();
        put();

        client.deleteTable(table -> table.tableName(name));

        awaitGone(name);
    }

    private void purgeAndStartEmpty() {
        KeptList kept = awaitKeptTable();
        PurgeRequest request = new PurgeRequest(kept.pool(), List.of(original.tableID));
        Secret secret =
                kubernetes.resource(request.toSecret()).inNamespace(namespace).create();
        patiently().until(() -> kubernetes.resource(secret).get() == null);
        assertThat(keptTables()).isEmpty();

        assertThat(apply(name).tableID).isNotEqualTo(original.tableID);
        assertThat(count(null)).isZero();
    }

    /** The next Table can end the wait of a table that has lost its resource. */
    private void removeTheFinalizerWhileASinkIsStalled() {
        patch("{'metadata': {'annotations': {'tepui.dev/deletion-policy': 'delete'}}}");
        deleteWhileTheSinkIsStalled();
        patch("{'metadata': {'finalizers': null}}");
        awaitGone(name);

        applyUntilReady(name, Manifests.tableWithoutSinks(name));

        assertThat(count(null)).isZero();
        assertThat(keptTables()).isEmpty();
        table(name).delete();
    }

    private void deleteWhileTheSinkIsStalled() {
        receiver.stop();
        put();
        table(name).delete();
        awaitReason("DrainingSinks");
    }

    /** Also writes, to show that the index and the sink continue. */
    private void assertIsWhole(String resource) {
        TableStatus status = table(resource).require().getStatus();
        assertThat(status.tableID).isEqualTo(original.tableID);
        assertThat(status.latestStreamARN).isEqualTo(original.latestStreamARN);
        assertThat(count(null)).isEqualTo(items);
        put();
        patiently().until(() -> count(Manifests.BY_DIGIT) == items && receiver.changes() == items);
        receiver.check();
        assertThat(earliestRecoveryPoint()).isEqualTo(earliestRecoveryPoint);
    }

    private TableStatus apply(String resource) {
        String manifest = Manifests.tableWithStreamAndIndex(name).replace("  name: " + name, "  name: " + resource)
                + poolRef
                + "  continuousBackups: {pointInTimeRecoveryEnabled: true}\n"
                + "  streamSinks: [{name: receiver, url: \"" + receiver.url() + "\"}]\n";
        return applyUntilReady(resource, manifest);
    }

    private TableStatus applyUntilReady(String resource, String manifest) {
        kubernetes.resource(manifest).inNamespace(namespace).serverSideApply();
        return patiently()
                .until(
                        () -> table(resource).require().getStatus(),
                        status -> status != null && TestCluster.isReady(status.conditions));
    }

    /** Returns the backup's ARN. */
    private String applyBackup() {
        String manifest = """
                apiVersion: tepui.dev/v1alpha1
                kind: Backup
                metadata: {name: %1$s}
                spec:
                  tableName: %1$s
                  backupName: %1$s
                """.formatted(name);
        kubernetes.resource(manifest + poolRef).inNamespace(namespace).serverSideApply();
        return patiently()
                .until(
                        () -> backup().require().getStatus(),
                        status -> status != null && TestCluster.isReady(status.conditions))
                .ackResourceMetadata
                .arn();
    }

    private void put() {
        for (int i = 0; i < BATCH; i++) {
            Map<String, AttributeValue> item = Receiver.newItem(items++);
            client.putItem(put -> put.tableName(name).item(item));
        }
    }

    private int count(String indexOrNull) {
        return client.scan(scan -> scan.tableName(name).indexName(indexOrNull).consistentRead(indexOrNull == null))
                .count();
    }

    private Instant earliestRecoveryPoint() {
        return client.describeContinuousBackups(table -> table.tableName(name))
                .continuousBackupsDescription()
                .pointInTimeRecoveryDescription()
                .earliestRestorableDateTime();
    }

    /** Waits until the original is the only kept table of its name. */
    private KeptList awaitKeptTable() {
        patiently()
                .untilAsserted(() -> assertThat(keptTables())
                        .flatExtracting(KeptList::entries)
                        .extracting(KeptList.Entry::id)
                        .containsExactly(original.tableID));
        return keptTables().getFirst();
    }

    private List<KeptList> keptTables() {
        return kubernetes.configMaps().inNamespace(namespace).withLabel(KeptList.LABEL).list().getItems().stream()
                .map(map -> KeptList.in(map).orElseThrow())
                .map(list -> list.select(
                        entry -> entry.kind().equals("Table") && entry.name().equals(name)))
                .filter(list -> !list.entries().isEmpty())
                .toList();
    }

    private void patch(String json) {
        table(name).patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }

    private void awaitReason(String reason) {
        patiently()
                .untilAsserted(() -> assertThat(table(name).require().getStatus().conditions)
                        .anyMatch(condition -> condition.getReason().equals(reason)));
    }

    private void awaitGone(String resource) {
        patiently().untilAsserted(() -> assertThat(table(resource).get()).isNull());
    }

    private Resource<Table> table(String resource) {
        return kubernetes.resources(Table.class).inNamespace(namespace).withName(resource);
    }

    private Resource<Backup> backup() {
        return kubernetes.resources(Backup.class).inNamespace(namespace).withName(name);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60));
    }
}
