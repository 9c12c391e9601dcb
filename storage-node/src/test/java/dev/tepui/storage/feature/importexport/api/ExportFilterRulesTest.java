package dev.tepui.storage.feature.importexport.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Account;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the rules that the golden file of ExportTableToPointInTime cannot express. */
class ExportFilterRulesTest {
    private static final String EXPORT = "ExportTableToPointInTime";
    private static final String SOURCE =
            "{'TableArn':'arn:aws:dynamodb:us-east-1:000000000000:table/orders','S3Bucket':'mine'";

    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        call(
                "CreateTable",
                "{'TableName':'orders','BillingMode':'PAY_PER_REQUEST',"
                        + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]}");
        call(
                "UpdateContinuousBackups",
                "{'TableName':'orders','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
        // A table change advances the simulated clock past the first recovery point.
        call(
                "UpdateTimeToLive",
                "{'TableName':'orders','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldLimitTheLargeFiltersInTheCatalogue() {
        for (int i = 0; i < 20; i++) {
            assertThat(exportWithValueOf(400_000)).contains("IN_PROGRESS");
        }

        assertThat(exportWithValueOf(400_000)).contains("LimitExceededException");
        assertThat(exportWithValueOf(10_000)).contains("IN_PROGRESS");
    }

    @Test
    void shouldLetATenantTakeOnlyAsMuchAsItLeavesToOthers() {
        Catalogue empty = server.pool().current();
        Account tenant = new Account("111111111111");

        assertThatNoException().isThrownBy(() -> ExportFilterRules.checkRoom(empty, tenant, "v".repeat(4 << 20)));
        assertThatNoException()
                .isThrownBy(() -> ExportFilterRules.checkRoom(empty, Account.OWNER, "v".repeat(5 << 20)));
        assertThatThrownBy(() -> ExportFilterRules.checkRoom(empty, tenant, "v".repeat(5 << 20)))
                .hasMessageContaining("for all tenants together");
    }

    private String exportWithValueOf(int length) {
        return call(
                EXPORT,
                SOURCE + ",'FilterSpecification':{'FilterExpression':'a = :v','ExpressionAttributeValues':{':v':{'S':'"
                        + "v".repeat(length) + "'}}}}");
    }

    private String call(String operation, String request) {
        return server.call(operation, request.replace('\'', '"')).body();
    }
}
