package dev.tepui.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.BillingMode;
import dev.tepui.crd.v1alpha1.MigrationSource;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.dynamodb.model.ReplicaDescription;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Tests, without any request, the aspects of a source at AWS that a standalone server does not have. */
class AwsSourceTest {
    private static final MigrationSource SOURCE = new MigrationSource("orders", "eu-west-1", null, null, null);

    private final TableDescription table = TableDescription.builder()
            .tableName("orders")
            .itemCount(100_000_000L)
            .tableSizeBytes(100L << 30)
            .billingModeSummary(summary -> summary.billingMode("PAY_PER_REQUEST"))
            .provisionedThroughput(units -> units.readCapacityUnits(0L).writeCapacityUnits(0L))
            .onDemandThroughput(limits -> limits.maxReadRequestUnits(-1L).maxWriteRequestUnits(-1L))
            .replicas(ReplicaDescription.builder().regionName("us-east-1").build())
            .build();

    @Test
    void shouldDeriveTheEndpointsFromTheRegion() {
        assertThat(SourceClients.endpoint(SOURCE)).hasToString("https://dynamodb.eu-west-1.amazonaws.com");
        assertThat(SourceClients.streamsEndpoint(SOURCE))
                .hasToString("https://streams.dynamodb.eu-west-1.amazonaws.com");
    }

    /** 100 GiB are 26,214,400 units, which take 26,215 seconds. */
    @Test
    void shouldEstimateTwoScans() {
        assertThat(MigrationEstimate.of(table, 1_000))
                .contains("100,000,000 items, 100.0 GiB", "at least 7 h 16 min", "52,428,800", "$6.55", "$18.00");
    }

    @Test
    void shouldOmitRemovedLimitsAndReplicas() {
        ObservedSource observed = new ObservedSource(table, null, null, null, List.of());

        TableSpec spec = MigrationManifest.spec(observed, SOURCE, null);

        assertThat(spec.billingMode).isEqualTo(BillingMode.PAY_PER_REQUEST);
        assertThat(spec.provisionedThroughput).isNull();
        assertThat(spec.onDemandThroughput).isNull();
        assertThat(spec.tableReplicas).isNull();
        assertThat(SourceChecks.of(observed, "")).extracting(Check::subject).contains("Global table");
    }

    @ParameterizedTest
    @CsvSource({"Orders_v2, orders-v2", "_a..b-, a-b", "___, table"})
    void shouldDeriveAValidResourceName(String tableName, String resourceName) {
        assertThat(MigrationManifest.resourceName(tableName)).isEqualTo(resourceName);
    }
}
