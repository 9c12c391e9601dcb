package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.Bodies;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CloneOriginTest {
    private static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/%s/backup/01";
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final List<Bodies.CloneRequest> requests = new ArrayList<>();
    private NodeResponse<Bodies.CloneGrant> response = new NodeResponse.Ok<>(new Bodies.CloneGrant("job", "token"));

    private static Table table(String namespace, String name, String fields) {
        return YAML.unmarshal("""
                metadata: {namespace: %s, name: %s}
                spec:
                  tableName: %2$s
                  attributeDefinitions: [{attributeName: pk, attributeType: S}]
                  keySchema: [{attributeName: pk, keyType: HASH}]
                  billingMode: PAY_PER_REQUEST
                  %s
                """.formatted(namespace, name, fields), Table.class);
    }

    private RestoreOrigin resolve(String namespace, String source) {
        Table target = table(namespace, "copy", "restoreFrom: {namespace: shop, " + source + "}");
        return new CloneOrigin(target, new CloneOrigin.Sources() {
                    @Override
                    public Stream<Table> tables() {
                        return Stream.of(
                                table("shop", "orders", "allowClonesTo: [staging]"), table("shop", "cards", ""));
                    }

                    /** A Backup has the name of its table. */
                    @Override
                    public Optional<Backup> backup(String name) {
                        return Optional.of(YAML.unmarshal("""
                        metadata: {namespace: shop, name: %s}
                        spec: {tableName: %1$s}
                        status: {backupStatus: AVAILABLE, ackResourceMetadata: {arn: "%s"}}
                        """.formatted(name, ARN.formatted(name)), Backup.class));
                    }

                    @Override
                    public Optional<PoolAccess> access(Table table) {
                        return Optional.of(
                                new PoolAccess("default", "id", List.of("a", "b"), 8021, "admin-secret", "PEM"));
                    }

                    @Override
                    public NodeResponse<Bodies.CloneGrant> grant(PoolAccess pool, Bodies.CloneRequest request) {
                        requests.add(request);
                        return response;
                    }
                })
                .resolve();
    }

    static Stream<String> sources() {
        return Stream.of("tableName: %s", "tableRef: {name: %s}", "backupRef: {name: %s}", "backupARN: '" + ARN + "'");
    }

    @ParameterizedTest
    @MethodSource("sources")
    void shouldNeedConsentForThatNamespaceAndThatTable(String source) {
        RestoreOrigin missing = resolve("staging", source.formatted("missing"));
        assertThat(((RestoreOrigin.Unknown) missing).reason()).isEqualTo(ConditionReason.CLONE_NOT_ALLOWED);
        assertThat(resolve("staging", source.formatted("cards"))).isEqualTo(missing);
        assertThat(resolve("lab", source.formatted("orders"))).isInstanceOf(RestoreOrigin.Unknown.class);
        assertThat(resolve("shop", source.formatted("orders"))).isInstanceOf(RestoreOrigin.Unknown.class);
        assertThat(requests).isEmpty();

        assertThat(((RestoreOrigin.Known) resolve("staging", source.formatted("orders")))
                        .source()
                        .toString())
                .contains("https://a:8021", "https://b:8021", "PEM", "token")
                .doesNotContain("admin-secret");
    }

    @Test
    void shouldNotTakeTheConsentOfAnotherTableInAnArn() {
        assertThat(resolve("staging", "backupARN: '" + ARN.formatted("orders") + ARN.formatted("cards") + "'"))
                .isInstanceOf(RestoreOrigin.Unknown.class);
        assertThat(requests).isEmpty();
    }

    @Test
    void shouldReportWhyTheSourceCannotProvideARecoveryPoint() {
        response = new NodeResponse.Invalid<>("it has no recovery point");

        assertThat(resolve("staging", "tableName: orders, time: '1970-01-01T00:01:00Z'"))
                .isEqualTo(new RestoreOrigin.Unknown(
                        ConditionReason.RESTORE_SOURCE_NOT_FOUND,
                        "The source cannot be cloned: it has no recovery point"));
        assertThat(requests).extracting(Bodies.CloneRequest::time).containsExactly(60L);
    }
}
