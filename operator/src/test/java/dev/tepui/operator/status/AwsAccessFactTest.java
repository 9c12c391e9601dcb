package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AwsAccessFactTest {
    private static final String RESTRICTED = """
            {'allowedMigrationSources': ['eu-west-1/Orders'],
             'objectStore': {'s3': {'bucket': 'backups'}, 'allowedLocations': ['files/shop']}}""";
    private static final String ENFORCING =
            "{'restrictions': {'migrationSources': ['eu-west-1/Orders'], 'locations': ['files/shop/']}}";

    private static <T> T parse(String json, Class<T> type) {
        return new KubernetesSerialization().unmarshal(json.replace('\'', '"'), type);
    }

    private static Fact fact(String spec, String... members) {
        return AwsAccessFact.of(
                parse("{'metadata': {'namespace': 'shop', 'name': 'orders'}, 'spec': " + spec + "}", StoragePool.class),
                Stream.of(members)
                        .map(member -> parse(member, NodeStatus.class))
                        .toList());
    }

    @Test
    void shouldNameEachSettingThatIsUnrestricted() {
        assertThat(fact("{'allowedMigrationSources': ['*']}").message())
                .endsWith("Remove * from spec.allowedMigrationSources.");
        assertThat(fact(RESTRICTED.replace("files/shop", "*")).message())
                .endsWith("Remove * from spec.objectStore.allowedLocations.");
    }

    @Test
    void shouldBeTrueByDefault() {
        String member = "{'restrictions': {'migrationSources': [], 'locations': ['backups/shop.orders/']}}";

        assertThat(fact("{'objectStore': {'s3': {'bucket': 'backups'}}}", member)
                        .reason())
                .isEqualTo(ConditionReason.RESTRICTED);
    }

    @Test
    void shouldBeTrueOnlyIfAllMembersEnforceTheSpec() {
        assertThat(fact(RESTRICTED, ENFORCING, ENFORCING).reason()).isEqualTo(ConditionReason.RESTRICTED);

        assertThat(Stream.of(
                        fact(RESTRICTED, ENFORCING, "{}"),
                        fact(RESTRICTED, ENFORCING, ENFORCING.replace("Orders", "*")),
                        fact(RESTRICTED, ENFORCING, ENFORCING.replace("files/shop", "*"))))
                .extracting(Fact::reason)
                .containsOnly(ConditionReason.UPDATING);
    }
}
