package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tepui.storage.api.access.TestSigner;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.backup.api.BackupOperations;
import dev.tepui.storage.feature.importexport.api.BulkOperations;
import dev.tepui.storage.feature.importexport.api.ImportExportOperations;
import dev.tepui.storage.feature.partiql.PartiQlFeature;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** The audit log of requests to a real server. */
class AuditTest {
    private static final String TABLE = """
            {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}""";

    private final AuthenticatingServer server = new AuthenticatingServer();

    @AfterEach
    void stop() {
        server.close();
    }

    /** The events since the last call, without the fields that vary between runs. */
    private List<JsonObject> written() {
        List<JsonObject> events =
                server.audit.taken().stream().map(JsonObject::new).toList();
        for (JsonObject event : events) {
            assertThat((String) event.remove("requestID")).hasSize(52);
            assertThat((String) event.remove("eventID")).hasSize(36);
        }
        return events;
    }

    @Test
    void shouldLogTableOperationsWithTheirCaller() {
        server.signed(AuthenticatingServer.ORDERS, "CreateTable", TABLE);

        assertThat(written()).containsExactly(new JsonObject("""
                {"eventTime": "2026-12-24T05:00:00Z", "eventSource": "dynamodb.amazonaws.com",
                 "eventName": "CreateTable", "awsRegion": "us-east-1", "sourceIPAddress": "127.0.0.1",
                 "userAgent": "test",
                 "userIdentity": {"type": "AssumedRole", "principalId": "system:serviceaccount:shop:orders",
                                  "arn": "arn:aws:sts::000000000000:assumed-role/shop.orders/AKIAORDERS",
                                  "accountId": "000000000000", "accessKeyId": "AKIAORDERS"},
                 "requestParameters": %s,
                 "resources": [{"ARN": "arn:aws:dynamodb:us-east-1:000000000000:table/orders",
                                "type": "AWS::DynamoDB::Table"}],
                 "readOnly": false, "managementEvent": true}""".formatted(TABLE)));
    }

    @Test
    void shouldLogDeniedRequests() {
        server.unsigned("GetItem", "{}");
        server.signed(new TestSigner(AuthenticatingServer.ROOT.accessKeyId(), "wrong", null), "Scan", "{}");

        assertThat(written())
                .containsExactly(
                        rejected("GetItem", "MissingAuthenticationTokenException", new JsonObject()),
                        rejected(
                                "Scan",
                                "InvalidSignatureException",
                                new JsonObject().put("accessKeyId", AuthenticatingServer.ROOT.accessKeyId())));
    }

    private static JsonObject rejected(String operation, String code, JsonObject identity) {
        return new JsonObject("""
                {"eventTime": "2026-12-24T05:00:00Z", "eventSource": "dynamodb.amazonaws.com",
                 "awsRegion": "us-east-1", "sourceIPAddress": "127.0.0.1", "userAgent": "test",
                 "readOnly": true, "managementEvent": false}""")
                .put("eventName", operation)
                .put("errorCode", code)
                .put("userIdentity", identity.put("type", "Unknown"));
    }

    @Test
    void shouldLogLogins() {
        String who = "Action=GetCallerIdentity&Version=2011-06-15";
        server.send(AuthenticatingServer.FORM, who, server.signature("sts", null, who));
        server.send(AuthenticatingServer.FORM, "Action=AssumeRoleWithWebIdentity&Version=2011-06-15", Map.of());

        assertThat(written())
                .extracting(
                        event -> event.getString("eventSource"),
                        event -> event.getString("eventName"),
                        event -> event.getJsonObject("userIdentity").getString("type"),
                        event -> event.getString("errorCode"))
                .containsExactly(
                        tuple("sts.amazonaws.com", "GetCallerIdentity", "Root", null),
                        tuple("sts.amazonaws.com", "AssumeRoleWithWebIdentity", "Unknown", "ValidationError"));
    }

    /** Denied requests must not be able to fill the disk. */
    @Test
    void shouldRateLimitDenialEvents() {
        for (int i = 0; i < 30; i++) {
            server.unsigned("ListTables", "{}");
        }

        assertThat(written()).hasSize(20);
    }

    @Test
    void shouldLogItemOperationsOnlyWhenEnabled() {
        String put = """
                {"TableName":"orders","Item":{"id":{"S":"1"},"card":{"S":"4111"}}}""";
        String get = """
                {"TableName":"orders","Key":{"id":{"S":"1"}}}""";
        server.signed(AuthenticatingServer.ROOT, "CreateTable", TABLE);
        written();
        server.signed(AuthenticatingServer.ROOT, "PutItem", put);
        assertThat(written()).isEmpty();

        server.audit.set(Level.DEBUG);
        server.signed(AuthenticatingServer.ROOT, "PutItem", put);
        server.signed(AuthenticatingServer.ROOT, "GetItem", get);
        server.signed(AuthenticatingServer.ROOT, "ExecuteStatement", """
                {"Statement":"SELECT * FROM orders WHERE id = '1' AND card = 4111"}""");

        assertThat(written())
                .extracting(event -> event.getJsonObject("requestParameters").encode())
                .containsExactly("""
                        {"TableName":"orders","Item":["id","card"]}""", get, """
                        {"Statement":"SELECT * FROM orders WHERE id = *** AND card = ***"}""");
    }

    @Test
    void shouldNeverLogRejectedValues() {
        String requests = """
            PutItem {`TableName`:`orders`,`Item`:{`id`:{`S`:`1`},`card`:{`N`:`SECRET`}}}
            PutItem {`TableName`:`orders`,`Item`:{`id`:{`S`:`1`},`cards`:{`SS`:[`SECRET`,`SECRET`]}}}
            PutItem {`TableName`:`orders`,`item`:{`card`:{`S`:`SECRET`}},`Item`:{`id`:{`S`:`1`}}}
            GetItem {`TableName`:`orders`,`Key`:{`id`:{`S`:`1`},`card`:{`S`:`SECRET`}}}
            BatchGetItem {`RequestItems`:{`orders`:{`Keys`:[{`card`:{`S`:`SECRET`}}]}}}
            Scan {`TableName`:`orders`,`FilterExpression`:`card = 'SECRET'`}
            Scan {`TableName`:`orders`,`ExclusiveStartKey`:{`card`:{`S`:`SECRET`}}}
            TransactWriteItems {`TransactItems`:[{`Delete`:{`TableName`:`orders`,`Key`:{`card`:{`S`:`SECRET`}}}}]}
            ExecuteStatement {`Statement`:`SELECT * FROM orders WHERE card = 'SECRET`}
            ExecuteStatement {`Statement`:`SELECT * FROM orders WHERE card = ?`,`Parameters`:[{`N`:`SECRET`}]}
            BatchExecuteStatement {`Statements`:[{`Statement`:`SELECT * FROM orders WHERE card = 'it's SECRET'`}]}
            """;
        server.signed(AuthenticatingServer.ROOT, "CreateTable", TABLE);
        server.audit.set(Level.DEBUG);
        written();

        for (String request : requests.replace('`', '"').lines().toList()) {
            String[] parts = request.split(" ", 2);
            server.signed(AuthenticatingServer.ROOT, parts[0], parts[1]);

            assertThat(server.audit.taken())
                    .as(request)
                    .singleElement()
                    .asString()
                    .contains(parts[0])
                    .doesNotContain("SECRET");
        }
    }

    /** Every invalid request gets a response and is logged. */
    @Test
    void shouldLogRequestsThatLackEverything() {
        Set<String> operations = new TreeSet<>(Operations.NAMES);
        operations.addAll(PartiQlFeature.NAMES);
        operations.addAll(BackupOperations.NAMES);
        operations.addAll(BulkOperations.NAMES);
        operations.addAll(ImportExportOperations.NAMES);
        server.audit.set(Level.DEBUG);
        for (String operation : operations) {
            assertThat(server.signed(AuthenticatingServer.ROOT, operation, "{}").statusCode())
                    .as(operation)
                    .isIn(200, 400);
        }

        assertThat(written()).hasSameSizeAs(operations);
    }

    @Test
    void shouldMarkRequestsThatOnlyObserveModeAllows() {
        server.set(Mode.OBSERVE);
        server.unsigned("ListTables", "{}");

        assertThat(written().getFirst().getJsonObject("additionalEventData"))
                .isEqualTo(new JsonObject().put("wouldBeRefusedFor", "MissingAuthenticationTokenException"));
    }
}
