package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks the RBAC permissions of ServiceAccounts through the operator, as storage nodes do. */
final class PermissionChecks {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String RIGHTS = "/provisioning/v1/namespaces/shop/pools/default/rights";
    private static final String TOKENS = "/provisioning/v1/namespaces/shop/pools/default/tokenreviews";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/";
    private static final String APPLICATION = "system:serviceaccount:front:web";

    private final OperatorUnderTest operator;
    private final ProvisioningClient client;

    /** Creates two Tables, and roles for an application and for monitoring. */
    PermissionChecks(OperatorUnderTest operator, ProvisioningClient client) throws IOException, InterruptedException {
        this.operator = operator;
        this.client = client;
        operator.api().apply(TABLES + "orders", table("orders", "Rights.Orders"));
        operator.api().apply(TABLES + "customers", table("customers", "customers"));
        operator.awaitReady(TABLES + "orders");
        operator.api().apply(RBAC + "roles/orders", """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: orders}
                rules:
                - {apiGroups: [tepui.dev], resources: [tables/items], resourceNames: [orders], verbs: [read]}
                """);
        operator.api().apply(RBAC + "roles/monitoring", """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: monitoring}
                rules:
                - {apiGroups: ["*"], resources: ["*"], verbs: [get, list, watch]}
                """);
        bind("web", "orders", "{kind: ServiceAccount, name: web, namespace: front}");
        bind(
                "monitoring",
                "monitoring",
                "{kind: Group, name: 'system:serviceaccounts:monitoring'," + " apiGroup: rbac.authorization.k8s.io}");
    }

    private static String table(String name, String tableName) {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: Table
                metadata: {name: %s}
                spec:
                  tableName: %s
                  billingMode: PAY_PER_REQUEST
                  attributeDefinitions: [{attributeName: id, attributeType: S}]
                  keySchema: [{attributeName: id, keyType: HASH}]
                """.formatted(name, tableName);
    }

    private void bind(String name, String role, String subject) throws IOException, InterruptedException {
        operator.api().apply(RBAC + "rolebindings/" + name, """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: %s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %s}
                subjects: [%s]
                """.formatted(name, role, subject));
    }

    /** Each question consists of a verb, a resource with its subresource, and an optional table. */
    private List<Boolean> ask(String user, String... questions) throws IOException, InterruptedException {
        ObjectNode request = JSON.createObjectNode().put("user", user);
        for (String question : questions) {
            String[] words = question.split(" ");
            String[] resource = words[1].split("/");
            ObjectNode asked = request.withArray("questions").addObject();
            asked.put("verb", words[0]).put("resource", resource[0]);
            asked.put("subresource", resource.length > 1 ? resource[1] : "");
            if (words.length > 2) {
                asked.put("table", words[2]);
            }
        }
        ProvisioningClient.Response response = client.post(RIGHTS, request.toString());
        assertThat(response.status()).as(response.body().toString()).isEqualTo(200);
        List<Boolean> responses = new ArrayList<>();
        response.body().path("answers").forEach((JsonNode allowed) -> responses.add(allowed.asBoolean()));
        return responses;
    }

    void reportsWhatRolesAllow() throws Exception {
        // A new binding takes effect on the API server after a short delay.
        await().atMost(Duration.ofSeconds(60))
                .until(() -> ask("system:serviceaccount:monitoring:scraper", "list tables")
                        .getFirst());
        assertThat(ask(
                        APPLICATION,
                        "read tables/items Rights.Orders",
                        "write tables/items Rights.Orders",
                        "read tables/items customers",
                        "read tables/items nothing",
                        "read tables/items",
                        "get tables Rights.Orders"))
                .as("a role names the resource, a client the table")
                .containsExactly(true, false, false, false, false, false);
        assertThat(ask(APPLICATION, "read tables/items orders"))
                .as("a table that is called like another one's resource")
                .containsExactly(false);
        assertThat(ask("system:serviceaccount:shop:web", "read tables/items Rights.Orders"))
                .as("a ServiceAccount of the same name elsewhere")
                .containsExactly(false);
        assertThat(ask(
                        "system:serviceaccount:monitoring:scraper",
                        "get tables customers",
                        "list tables",
                        "read tables/items customers"))
                .as("who may see everything does not see items")
                .containsExactly(true, true, false);
    }

    void rejectsTokensOfDeletedPodsAndServiceAccounts() throws Exception {
        String account = "/api/v1/namespaces/shop/serviceaccounts/leaked";
        String pod = "/api/v1/namespaces/shop/pods/leaked";
        operator.api().apply(account, "{apiVersion: v1, kind: ServiceAccount, metadata: {name: leaked}}");
        operator.api().apply(pod, """
                apiVersion: v1
                kind: Pod
                metadata: {name: leaked}
                spec: {serviceAccountName: leaked, containers: [{name: app, image: app}]}
                """);
        String audience = "\"audiences\": [\"tepui.dev/default\"]";
        String bound = token(
                account,
                audience + ", \"boundObjectRef\": {\"kind\": \"Pod\", \"apiVersion\": \"v1\", \"name\": \"leaked\"}");
        String unbound = token(account, audience);
        assertThat(isValid(bound)).isTrue();
        assertThat(isValid(token(account, "\"audiences\": [\"tepui.dev\"]"))).isTrue();
        assertThat(isValid(token(account, ""))).as("a token for the API server").isFalse();

        operator.api().delete(pod);
        // A real API server caches a successful review for ten seconds.
        await().atMost(Duration.ofSeconds(60)).until(() -> !isValid(bound));
        assertThat(isValid(unbound)).isTrue();

        String unused = token(account, audience + ", \"expirationSeconds\": 700");
        operator.api().delete(account);
        await().atMost(Duration.ofSeconds(60)).until(() -> !isValid(unused));
        assertThat(client.post(TOKENS, "{").status()).isEqualTo(422);
        assertThat(client.send(client.request(TOKENS).POST(BodyPublishers.ofString("{}")))
                        .status())
                .isEqualTo(401);
    }

    private String token(String account, String spec) throws IOException, InterruptedException {
        String request = "{\"apiVersion\": \"authentication.k8s.io/v1\", \"kind\": \"TokenRequest\", \"spec\": {%s}}";
        return operator.api()
                .post(account + "/token", request.formatted(spec))
                .at("/status/token")
                .asText();
    }

    private boolean isValid(String token) throws IOException, InterruptedException {
        ProvisioningClient.Response response =
                client.post(TOKENS, JSON.createObjectNode().put("token", token).toString());
        assertThat(response.status()).as(response.body().toString()).isEqualTo(200);
        return response.body().at("/answers/0").asBoolean();
    }

    void rejectsUnauthenticatedAndMalformed() throws Exception {
        String question = "{\"user\": \"%s\", \"questions\": [{\"verb\": \"get\", \"resource\": \"tables\"}]}";
        assertThat(client.send(client.request(RIGHTS).POST(BodyPublishers.ofString(question.formatted(APPLICATION))))
                        .status())
                .isEqualTo(401);
        assertThat(client.post(RIGHTS, question.formatted("system:admin")).status())
                .isEqualTo(422);
        assertThat(client.post(RIGHTS, "{").status()).isEqualTo(422);
        String many = "{\"user\": \"%s\", \"questions\": [%s]}".formatted(APPLICATION, "{},".repeat(100) + "{}");
        assertThat(client.post(RIGHTS, many).message()).isEqualTo("The request contains more than 100 access reviews.");
    }
}
