package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.pool.control.provisioning.AccessReviews;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.error.ApiError;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Authorization of requests by a ServiceAccount with limited permissions. */
class RequestAuthorizerTest {
    private static final String KEY = "\"Key\": {\"customer\": {\"S\": \"ada\"}, \"placedAt\": {\"N\": \"1\"}}";
    private static final String GET = "{\"TableName\": \"orders\", " + KEY + "}";
    private static final String NO_DENIALS = "because no identity-based policy allows the dynamodb:GetItem action";

    private final VirtualTime time = new VirtualTime();
    private Set<String> roles = Set.of();
    private AccessReviews operator = (user, grants) -> CompletableFuture.completedFuture(grants.stream()
            .map(grant -> roles.contains(grant.right() + " " + grant.table()))
            .toList());
    private Catalogue catalogue = Requests.catalogue(null);

    private RequestAuthorizer permissions() {
        GrantCache rights = new GrantCache(
                (user, grants) -> operator.ask(user, grants),
                new PeerGrantExchange(List::of, null),
                time,
                new GrantCacheFile(Path.of("nowhere"), () -> 0, time, task -> {}));
        return new RequestAuthorizer(
                rights, () -> catalogue, () -> CompletableFuture.completedFuture(catalogue), "us-east-1", () -> 1);
    }

    private static String policy(String effect, String principal) {
        String who = principal == null ? "" : "\"Principal\": {\"AWS\": \"%s\"}, ".formatted(principal);
        return "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"%s\", %s\"Action\": \"dynamodb:GetItem\", "
                        .formatted(effect, who)
                + "\"Resource\": \"arn:aws:dynamodb:us-east-1:000000000000:table/orders\"}]}";
    }

    /** The end of the denial message; "permitted" if there is none, "later" while the decision is pending. */
    private static String outcome(RequestAuthorizer permissions, Principal who, String operation, String json) {
        Call call = Requests.call(who, operation, json);
        CompletionStage<?> decision = permissions.permit(
                call, new Operations.Entry(operation, operation, Requests.MODEL.input(operation), null, "us-east-1"));
        CompletableFuture<?> future = decision.toCompletableFuture();
        if (!future.isDone()) {
            return "later";
        }
        if (!future.isCompletedExceptionally()) {
            return "permitted";
        }
        Throwable failure = future.handle((done, thrown) -> thrown).join();
        ApiError rejection = (ApiError) (failure instanceof ApiError ? failure : failure.getCause());
        String text = rejection.getMessage();
        int why = Math.max(text.indexOf(" because "), text.indexOf(" with an "));
        return why < 0 ? rejection.type().shortName() : text.substring(why + 1);
    }

    /** Columns: roles, table policy, session policy, expected outcome. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                -    | -       | -     | because no identity-based policy allows the dynamodb:GetItem action
                read | -       | -     | permitted
                read | Deny    | -     | with an explicit deny in a resource-based policy
                -    | Allow   | -     | permitted
                -    | Session | -     | permitted
                read | -       | Allow | permitted
                -    | -       | Allow | because no identity-based policy allows the dynamodb:GetItem action
                read | -       | Deny  | with an explicit deny in a session policy
                read | -       | Other | because no session policy allows the dynamodb:GetItem action
                -    | Allow   | Other | because no session policy allows the dynamodb:GetItem action
                -    | Session | Other | permitted
                """)
    void shouldCombineRolesAndPoliciesLikeIam(String role, String ofTable, String ofSession, String expected) {
        String root = "arn:aws:iam::000000000000:role/shop.web";
        catalogue = Requests.catalogue(
                switch (ofTable) {
                    case "-" -> null;
                    case "Session" -> policy("Allow", "arn:aws:sts::000000000000:assumed-role/shop.web/pod-1");
                    default -> policy(ofTable, root);
                });
        String limit = switch (ofSession) {
            case "-" -> null;
            case "Other" -> policy("Allow", null).replace("table/orders", "table/customers");
            default -> policy(ofSession, null);
        };
        roles = role.equals("read") ? Set.of("READ_ITEMS orders") : Set.of();
        RequestAuthorizer permissions = permissions();
        Principal who = Requests.account("shop", "web", limit);

        assertThat(outcome(permissions, who, "GetItem", GET)).isEqualTo(expected);
        assertThat(outcome(permissions, who, "GetItem", GET))
                .as("when it is known")
                .isEqualTo(expected);
    }

    /** Columns: roles, table policy, kind of access, table (or any table), expected outcome. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                -                     | -     | ANY | orders    | denied
                -                     | -     | PUT | -         | denied
                READ_ITEMS orders     | -     | ANY | orders    | permitted
                READ_ITEMS orders     | -     | ANY | -         | permitted
                READ_ITEMS orders     | -     | PUT | -         | denied
                READ_ITEMS orders     | -     | ANY | customers | denied
                WRITE_ITEMS orders    | -     | ANY | orders    | permitted
                WRITE_ITEMS orders    | -     | PUT | -         | permitted
                WRITE_ITEMS null      | -     | PUT | -         | permitted
                WRITE_ITEMS customers | -     | ANY | customers | permitted
                -                     | Allow | ANY | orders    | permitted
                -                     | Allow | PUT | -         | denied
                -                     | Deny  | ANY | orders    | denied
                """)
    void shouldRevealAttributeNamesOnlyToCallersWithItemAccess(
            String role, String ofTable, ItemAccessKind use, String table, String expected) {
        catalogue = Requests.catalogue(
                ofTable.equals("-") ? null : policy(ofTable, "arn:aws:iam::000000000000:role/shop.web"));
        roles = Set.of(role);
        Caller caller = new Caller(Requests.account("shop", "web", null), "pool", "10.1.2.3", false);
        RequestAuthorizer permissions = permissions();

        for (int i = 0; i < 2; i++) {
            CompletableFuture<Void> decision = permissions
                    .permit(caller, use, table.equals("-") ? null : table)
                    .toCompletableFuture();

            assertThat(decision.isCompletedExceptionally() ? "denied" : "permitted")
                    .as("first asked, then known")
                    .isEqualTo(expected);
            assertThat(decision).isDone();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                TransactWriteItems | {"TransactItems": [{"ConditionCheck": \
                  {"TableName": "orders", KEY, "ConditionExpression": "a = b"}}]} | permitted
                TransactWriteItems | {"TransactItems": [{"Delete": {"TableName": "orders", KEY}}]} | DeleteItem
                TransactGetItems | {"TransactItems": [{"Get": {"TableName": "orders", KEY}}, \
                  {"Get": {"TableName": "customers", KEY}}]} | GetItem
                BatchGetItem | {"RequestItems": {"orders": {"Keys": [{"id": {"S": "1"}}]}, \
                  "customers": {"Keys": [{"id": {"S": "1"}}]}}} | BatchGetItem
                ExecuteStatement | {"Statement": "SELECT * FROM orders"} | permitted
                ExecuteStatement | {"Statement": "SELECT * FROM customers"} | PartiQLSelect
                ExecuteStatement | {"Statement": "DELETE FROM orders WHERE customer = 'ada'"} | PartiQLDelete
                ExecuteTransaction | {"TransactStatements": [{"Statement": \
                  "EXISTS(SELECT * FROM customers WHERE customer = 'ada')"}]} | PartiQLSelect
                ExportTableToPointInTime | {"S3Bucket": "mine", \
                  "TableArn": "arn:aws:dynamodb:us-east-1:000000000000:table/customers"} | ExportTableToPointInTime
                ListTables | {} | ListTables
                DescribeEndpoints | {} | permitted
                """)
    void shouldAllowNoBypassOfAMissingPermission(String operation, String request, String expected) {
        roles = Set.of("READ_ITEMS orders");
        String outcome =
                outcome(permissions(), Requests.account("shop", "web", null), operation, request.replace("KEY", KEY));

        assertThat(outcome)
                .isEqualTo(
                        expected.equals("permitted")
                                ? expected
                                : "because no identity-based policy allows the dynamodb:" + expected + " action");
    }

    @Test
    void shouldAllowThePoolKeyWithoutRoles() {
        assertThat(outcome(permissions(), new Principal.Root("AKIA1"), "GetItem", GET))
                .isEqualTo("permitted");
    }

    @Test
    void shouldNotDenyWhenNoDecisionIsAvailable() {
        CompletableFuture<List<Boolean>> response = new CompletableFuture<>();
        operator = (user, grants) -> response;
        Principal who = Requests.account("shop", "web", null);
        RequestAuthorizer permissions = permissions();
        assertThat(outcome(permissions, who, "GetItem", GET)).isEqualTo("later");

        response.completeExceptionally(new Groups.UnavailableException("connection refused"));
        assertThat(outcome(permissions, who, "GetItem", GET))
                .as("SDKs retry it")
                .isEqualTo("InternalServerError");
    }

    private static AccessGate access(AccessSettings.Mode mode, RequestAuthorizer[] permissions) {
        return new AccessGate(
                new AccessGate.Parts(
                        () -> new AccessSettings(mode, List.of(), List.of(), List.of()),
                        (head, service) -> received -> Requests.account("shop", "web", null),
                        (call, entry) -> permissions[0].permit(call, entry),
                        null,
                        System::currentTimeMillis),
                new RecentDenials(System::currentTimeMillis),
                new AuditLog("us-east-1", System::currentTimeMillis));
    }

    @Test
    void shouldNotDelayRequestsInObserveMode() {
        operator = (user, grants) -> new CompletableFuture<>();
        RequestAuthorizer[] permissions = {permissions()};
        AccessGate access = access(AccessSettings.Mode.OBSERVE, permissions);
        try (TestServer server = new TestServer(ApiServerConfig.of("127.0.0.1", 0, 1), access)) {
            assertThat(server.call("GetItem", GET).body()).contains("ResourceNotFoundException");
        }
    }

    @Test
    void shouldNotRevealTablesToUnauthorizedCallers() {
        RequestAuthorizer[] permissions = new RequestAuthorizer[1];
        AccessGate access = access(AccessSettings.Mode.REQUIRED, permissions);
        try (TestServer server = new TestServer(ApiServerConfig.of("127.0.0.1", 0, 1), access)) {
            permissions[0] = permissions();

            HttpResponse<String> there = server.call("GetItem", GET);
            HttpResponse<String> notThere = server.call("GetItem", GET.replace("orders", "nothing"));

            assertThat(there.statusCode()).isEqualTo(400);
            assertThat(there.body())
                    .isEqualTo("{\"__type\":\"com.amazon.coral.service#AccessDeniedException\",\"Message\":\"User:"
                            + " arn:aws:sts::000000000000:assumed-role/shop.web/pod-1 is not authorized to perform:"
                            + " dynamodb:GetItem on resource: arn:aws:dynamodb:us-east-1:000000000000:table/orders "
                            + NO_DENIALS + "\"}");
            assertThat(notThere.body()).isEqualTo(there.body().replace("orders", "nothing"));

            roles = Set.of("READ_ITEMS nothing");
            permissions[0] = permissions();
            assertThat(server.call("GetItem", GET.replace("orders", "nothing")).body())
                    .contains("ResourceNotFoundException");
        }
    }
}
