package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests as clients do that differ from the official SDKs, to a server that requires authentication. */
@IntegrationTest
class ClientDialectsTest {
    private static final String HOST = "127.0.0.1";
    private static final Map<String, String> LIST = Map.of("x-amz-target", "DynamoDB_20120810.ListTables");
    private static AuthenticatingServer server;
    private static HttpClient client;

    @BeforeAll
    static void start(@TempDir Path files) throws IOException {
        TestCa ca = new TestCa("clients");
        ca.issue(HOST).write(files, "");
        NodeTls tls = new NodeTls(new NodeTls.Locations(files, null, null), HOST);
        server = new AuthenticatingServer(ApiServerConfig.of(HOST, 0, 1).with(new TlsPort(0, tls.apiKey(), false)));
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(ca.trusted())
                .build();
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    /** Elixir's ExAws. */
    @Test
    void shouldAcceptAnEmptyContentHash() throws Exception {
        Map<String, String> signed = new HashMap<>(LIST);
        signed.put("x-amz-content-sha256", "");

        assertThat(send(false, signed, Map.of(), "{}")).contains("TableNames");
    }

    /** EfficientDynamoDb for .NET. */
    @Test
    void shouldAcceptAnUnsignedTargetOnlyOverTls() throws Exception {
        assertThat(send(true, Map.of(), LIST, "{}")).contains("TableNames");
        assertThat(send(false, Map.of(), LIST, "{}")).contains("InvalidSignatureException", "must connect with TLS");
    }

    @Test
    void shouldApplyARetryOfTheSdkForPhpOnce() throws Exception {
        server.signed(AuthenticatingServer.ROOT, "CreateTable", """
                {"TableName": "counters", "BillingMode": "PAY_PER_REQUEST",
                 "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
                 "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}""");
        String add = """
                {"TableName": "counters", "Key": {"id": {"S": "a"}}, "UpdateExpression": "ADD n :one",
                 "ExpressionAttributeValues": {":one": {"N": "1"}}, "ReturnValues": "UPDATED_NEW"}""";

        for (String retry : List.of("0/0", "1/40")) {
            Map<String, String> attempt = Map.of("aws-sdk-invocation-id", "5d41402a", "aws-sdk-retry", retry);
            assertThat(send(false, Map.of("x-amz-target", "DynamoDB_20120810.UpdateItem"), attempt, add))
                    .isEqualTo("{\"Attributes\":{\"n\":{\"N\":\"1\"}}}");
        }
    }

    private static String send(boolean overTls, Map<String, String> signed, Map<String, String> unsigned, String body)
            throws IOException, InterruptedException {
        String host = HOST + ":" + server.ports().get(overTls ? 1 : 0);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create((overTls ? "https://" : "http://") + host))
                .header("Content-Type", AuthenticatingServer.JSON)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        AuthenticatingServer.ROOT
                .headersWith(AuthenticatingServer.NOW, host, "dynamodb", signed, body)
                .forEach(request::header);
        unsigned.forEach(request::header);
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
