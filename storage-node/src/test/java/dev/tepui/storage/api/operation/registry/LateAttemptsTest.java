package dev.tepui.storage.api.operation.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.IntegrationTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Control-plane requests whose first attempt is executed after its retry, in a pool without an operator. */
@Timeout(120)
@IntegrationTest
class LateAttemptsTest {
    private static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/orders";
    private static final String KEYS = "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}],"
            + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],"
            + "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}";
    private static final String TABLE = "{'TableName':'orders'," + KEYS + "}";
    private static final String NAME = "{'TableName':'orders'}";
    private static final String TARGET = "'ServiceNamespace':'dynamodb','ResourceId':'table/orders',"
            + "'ScalableDimension':'dynamodb:table:ReadCapacityUnits'";
    private static final String REGISTRATION = "{" + TARGET + ",'MinCapacity':1,'MaxCapacity':9}";
    private static final String POLICY =
            "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'dynamodb:GetItem','Resource':'*'}]}"
                    .replace("'", "\\'");

    private final TestServer server = new TestServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> send(String operation, String id, int attempt, String body) {
        return server.send(HttpRequest.newBuilder(server.uri())
                .header(
                        "X-Amz-Target",
                        operation.startsWith(ApiModel.SCALING) ? operation : "DynamoDB_20120810." + operation)
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("amz-sdk-invocation-id", id)
                .header("amz-sdk-request", "attempt=" + attempt + "; max=4")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build());
    }

    private void perform(String operation, String body) {
        HttpResponse<String> response = send(operation, UUID.randomUUID().toString(), 1, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static String recovery(boolean enabled) {
        return "{'TableName':'orders','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':" + enabled
                + "}}";
    }

    private static Map<String, String> changes() {
        return Map.ofEntries(
                Map.entry("DeleteTable", NAME),
                Map.entry("UpdateTable", "{'TableName':'orders','DeletionProtectionEnabled':true}"),
                Map.entry(
                        "UpdateTimeToLive",
                        "{'TableName':'orders','TimeToLiveSpecification':{'AttributeName':'t','Enabled':true}}"),
                Map.entry("UpdateContinuousBackups", recovery(false)),
                Map.entry("TagResource", "{'ResourceArn':'" + ARN + "','Tags':[{'Key':'a','Value':'b'}]}"),
                Map.entry("PutResourcePolicy", "{'ResourceArn':'" + ARN + "','Policy':'" + POLICY + "'}"),
                Map.entry("CreateBackup", "{'TableName':'orders','BackupName':'late'}"),
                Map.entry(
                        "RestoreTableToPointInTime",
                        "{'SourceTableName':'orders','TargetTableName':'copy','UseLatestRestorableTime':true}"),
                Map.entry("ExportTableToPointInTime", "{'TableArn':'" + ARN + "','S3Bucket':'mine'}"),
                Map.entry(ApiModel.SCALING + "RegisterScalableTarget", REGISTRATION.replace("9", "5")),
                Map.entry(ApiModel.SCALING + "DeregisterScalableTarget", "{" + TARGET + "}"));
    }

    /** The retries write nothing, so there is no reply that the late attempts could be deduplicated against. */
    @Test
    void shouldNotChangeATableThatWasCreatedAfterTheRetryWasRejected() {
        changes()
                .forEach((operation, body) -> assertThat(
                                send(operation, "late", 2, body).statusCode())
                        .as(operation)
                        .isEqualTo(400));
        perform("CreateTable", TABLE);
        perform("UpdateContinuousBackups", recovery(true));
        perform(ApiModel.SCALING + "RegisterScalableTarget", REGISTRATION);

        changes().forEach(this::assertThatFirstAttemptHasNoEffect);
    }

    @Test
    void shouldNotCreateATableAgainAfterTheRetry() {
        String importing =
                "{'S3BucketSource':{'S3Bucket':'mine'},'InputFormat':'CSV','TableCreationParameters':" + TABLE + "}";
        assertThat(send("CreateTable", "late", 2, TABLE).statusCode()).isEqualTo(200);
        assertThat(send("ImportTable", "late", 2, importing).body()).contains("ResourceInUseException");
        server.pool().remove("orders");

        assertThatFirstAttemptHasNoEffect("CreateTable", TABLE);
        assertThatFirstAttemptHasNoEffect("ImportTable", importing);
    }

    @Test
    void shouldNotDisableRecoveryAfterARetryThatHadNothingToChange() {
        perform("CreateTable", TABLE);
        assertThat(send("UpdateContinuousBackups", "late", 2, recovery(false)).statusCode())
                .isEqualTo(200);
        perform("UpdateContinuousBackups", recovery(true));

        assertThatFirstAttemptHasNoEffect("UpdateContinuousBackups", recovery(false));
    }

    private void assertThatFirstAttemptHasNoEffect(String operation, String body) {
        long version = server.pool().current().version();

        assertThat(send(operation, "late", 1, body).body()).as(operation).contains("nothing was changed");
        assertThat(server.pool().current().version()).as(operation).isEqualTo(version);
    }

    /** The member pauses between reading the table and proposing the change, and the client never retries. */
    @Test
    void shouldNotChangeATableThatWasRecreatedAfterItWasRead() {
        perform("CreateTable", TABLE);
        Table old = server.pool().current().get("orders");
        server.pool().remove("orders");
        perform("CreateTable", TABLE);
        Table recreated = server.pool().current().get("orders");
        Attempt only = new Attempt(UUID.randomUUID(), 1);

        assertThatThrownBy(() -> server.pool()
                        .update(old, TableChange.of(new TimeToLiveSpecification("t", true)), only)
                        .toCompletableFuture()
                        .join())
                .hasMessageContaining("not found");
        assertThatThrownBy(() ->
                        server.pool().delete(old, only).toCompletableFuture().join())
                .hasMessageContaining("not found");
        assertThat(server.pool().current().get("orders")).isEqualTo(recreated);
    }

    /** A new operation fails this test until it is fenced, or known to need no fence. */
    @Test
    void shouldFenceAllOperationsButReadsAndThoseOnItems() {
        assertThat(Features.operationNames().stream().filter(name -> !FencedOperation.isNeededFor(name)))
                .allMatch(name -> name.matches(
                        "(.*\\.)?((Describe|Inspect|List|Get|Batch|Transact|Execute).*|.*Item|Query|Scan|Search.*)"));
        assertThat(List.of("PutItem", "UpdateItem", "DeleteItem", "BatchWriteItem", "DescribeImport"))
                .noneMatch(FencedOperation::isNeededFor);
    }
}
