package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.api.access.TestSigner;
import dev.tepui.storage.api.access.sts.TestIssuer;
import dev.tepui.storage.model.identity.AccessSettings.Issuer;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node at its most verbose log level leaks no credentials while clients authenticate, work and fail. */
@Independent
@Timeout(120)
@IntegrationTest
class SecretsInLogsTest {
    private static final String ADDRESS = new LoopbackNetwork().address(1);
    private static final String HOST = ADDRESS + ":8000";
    private static final String SESSION_KEY =
            Base64.getEncoder().encodeToString("0123456789abcdef0123456789ABCDEF".getBytes(StandardCharsets.UTF_8));
    private static final TestSigner ROOT = new TestSigner("AKIAROOT", "secretOfTheAccount", null);
    private static final String TABLE = NodeProcessTest.table("orders").encode();

    @TempDir
    Path root;

    private final HttpClient client = HttpClient.newHttpClient();
    private NodeProcess node;

    @AfterEach
    void stop() {
        node.close();
        client.close();
    }

    @Test
    void shouldLogNoSecrets() throws Exception {
        TestIssuer issuer = TestIssuer.withEllipticCurve("1");
        Path settings = Files.writeString(root.resolve("access.json"), settings(TestIssuer.trusted(issuer)));
        node = new NodeProcess(root, "a-0", ADDRESS)
                .with("TEPUI_ACCESS_FILE", settings.toString())
                .with("TEPUI_LOG_LEVEL", "DEBUG")
                .with("TEPUI_AUDIT_LOG_LEVEL", "DEBUG")
                .start();
        await().atMost(Duration.ofSeconds(60)).until(node::isReady);

        String token =
                issuer.token(TestIssuer.claims("shop", "orders", Instant.now().getEpochSecond() + 600));
        TestSigner session = logIn(token);
        TestSigner wrong = new TestSigner(session.accessKeyId(), "secretOfNobody", session.token());
        assertThat(call(ROOT, "CreateTable", TABLE).statusCode()).isEqualTo(200);
        assertThat(call(session, "DeleteTable", TABLE).body()).contains("AccessDeniedException");
        assertThat(call(wrong, "DeleteTable", TABLE).body()).contains("InvalidSignatureException");
        assertThat(post(Map.of(), "application/x-www-form-urlencoded", form(token + "x"))
                        .statusCode())
                .isEqualTo(400);
        Files.writeString(settings, SESSION_KEY + " secretOfTheAccount");
        await().atMost(Duration.ofSeconds(10)).until(() -> node.log().contains("the previous ones stay in use"));

        assertThat(node.log())
                .contains("\"eventName\":\"CreateTable\"", "\"errorCode\":\"InvalidSignatureException\"")
                .doesNotContain(
                        ROOT.secret(),
                        SESSION_KEY,
                        token.substring(token.lastIndexOf('.')),
                        session.secret(),
                        session.token());
    }

    private static String settings(Issuer issuer) {
        return new JsonObject()
                .put("authentication", "Required")
                .put(
                        "keys",
                        new JsonArray()
                                .add(new JsonObject()
                                        .put("id", ROOT.accessKeyId())
                                        .put("secret", ROOT.secret())))
                .put(
                        "sessionKeys",
                        new JsonArray().add(new JsonObject().put("number", 1).put("key", SESSION_KEY)))
                .put(
                        "issuers",
                        new JsonArray()
                                .add(new JsonObject()
                                        .put("issuer", issuer.issuer())
                                        .put("audience", issuer.audience())
                                        .put("keys", new JsonObject(issuer.keys()))))
                .encode();
    }

    private static String form(String token) {
        return "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleSessionName=pod&RoleArn="
                + "arn:aws:iam::000000000000:role/shop.orders&WebIdentityToken="
                + URLEncoder.encode(token, StandardCharsets.UTF_8);
    }

    private TestSigner logIn(String token) throws Exception {
        String response =
                post(Map.of(), "application/x-www-form-urlencoded", form(token)).body();
        return new TestSigner(
                member(response, "AccessKeyId"), member(response, "SecretAccessKey"), member(response, "SessionToken"));
    }

    private static String member(String xml, String name) {
        assertThat(xml).contains("<" + name + ">");
        return xml.substring(xml.indexOf("<" + name + ">") + name.length() + 2, xml.indexOf("</" + name + ">"));
    }

    private HttpResponse<String> call(TestSigner signer, String operation, String body) throws Exception {
        String target = "DynamoDB_20120810." + operation;
        Map<String, String> headers = signer.headers(Instant.now(), HOST, "dynamodb", target, body);
        return post(headers, "application/x-amz-json-1.0", body);
    }

    private HttpResponse<String> post(Map<String, String> headers, String type, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + HOST + "/"))
                .timeout(Duration.ofSeconds(15))
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
