package dev.tepui.storage.api.access;

import static dev.tepui.storage.api.access.RoleServer.BACKEND;
import static dev.tepui.storage.api.access.RoleServer.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests AssumeRole and read-only sessions through the HTTP API. */
@IntegrationTest
class DerivedSessionsTest {
    private static final String ADA = "&Tags.member.1.Key=customer&Tags.member.1.Value=ada";
    private static final String OWN_ITEMS = """
            {`Version`: `2012-10-17`, `Statement`: {`Effect`: `Allow`, `Principal`: `*`, `Action`: `dynamodb:PutItem`,
             `Resource`: `*`, `Condition`: {`ForAllValues:StringEquals`:
              {`dynamodb:LeadingKeys`: `${aws:PrincipalTag/Customer}`}}}}""";

    private static final long HALF_AN_HOUR = 1_800_000;

    private final RoleServer server = new RoleServer();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldAllowNoRoleByDefault() {
        assertThat(assume(BACKEND, "shop.writer", ""))
                .contains("<Code>AccessDenied</Code>", "grants the verb assume on the ServiceAccount writer");
        assertThat(assume(ROOT, "shop.writer", "")).contains("<Code>AccessDenied</Code>", "root cannot assume roles");
        assertThat(server.audit.taken())
                .anyMatch(line -> line.contains("\"errorCode\":\"AccessDenied\"") && line.contains("shop:backend"));
    }

    @Test
    void shouldGiveASessionOnlyThePermissionsOfItsRoleAndAuditTheOriginalCaller() {
        grant("shop:backend assume shop.writer", "shop:backend read orders", "shop:writer write orders");

        TestSigner session = session(assume(BACKEND, "shop.writer", "&ExternalId=x1&PolicyArns=&Tags="));

        assertThat(put(session, "ada")).isEmpty();
        assertThat(server.sts(session, "GetCallerIdentity", "")).contains("assumed-role/shop.writer/test<");
        server.audit.taken();
        assertThat(get(session)).contains("no identity-based policy allows");
        assertThat(server.audit.taken())
                .singleElement()
                .asString()
                .contains("\"sourceIdentity\":\"system:serviceaccount:shop:backend\"");
    }

    @Test
    void shouldNotLetASessionPolicyAddAPermission() {
        grant("shop:backend assume shop.writer", "shop:writer write orders");

        TestSigner session = session(assume(BACKEND, "shop.writer", allowing("dynamodb:GetItem")));

        assertThat(get(session)).contains("no identity-based policy allows");
        assertThat(put(session, "ada")).contains("no session policy allows");
    }

    @Test
    void shouldConfineASessionToTheItemsOfItsTagAlsoAfterChaining() {
        attach(OWN_ITEMS);
        grant("shop:backend assume shop.a", "shop:a assume shop.b", "shop:a tag-session shop.b");
        assertThat(assume(BACKEND, "shop.a", ADA)).contains("sts:TagSession");
        grant("shop:backend tag-session shop.a");

        TestSigner tagged = session(assume(BACKEND, "shop.a", ADA));
        TestSigner transitive = session(assume(BACKEND, "shop.a", ADA + "&TransitiveTagKeys.member.1=CUSTOMER"));

        assertThat(put(tagged, "ada")).isEmpty();
        assertThat(put(tagged, "bob")).contains("AccessDenied");
        assertThat(put(session(assume(tagged, "shop.b", "")), "ada")).contains("AccessDenied");
        assertThat(put(session(assume(transitive, "shop.b", "")), "ada")).isEmpty();
        assertThat(assume(transitive, "shop.b", ADA.replace("ada", "bob"))).contains("InvalidParameterValue");
    }

    @Test
    void shouldEndASessionWhenAnEarlierLinkOfItsChainLosesItsPermission() {
        grant("shop:backend assume shop.a", "shop:a assume bank.b", "bank:b write orders");
        TestSigner session = session(assume(session(assume(BACKEND, "shop.a", "")), "bank.b", ""));
        assertThat(put(session, "ada")).isEmpty();

        server.granted.remove("shop:backend assume shop.a");
        server.time.pass(GrantCache.GRANT_TTL_MILLIS);

        assertThat(put(session, "ada")).contains("has ended");
        assertThat(assume(session, "bank.b", "")).contains("AccessDenied");
    }

    @Test
    void shouldChainOnlyIfTheSessionPolicyAllowsItAndForAtMostAnHour() {
        grant("shop:backend assume shop.a", "shop:a assume shop.b");
        TestSigner confined = session(assume(BACKEND, "shop.a", allowing("dynamodb:*")));
        TestSigner chaining = session(assume(BACKEND, "shop.a", allowing("sts:AssumeRole") + "&DurationSeconds=900"));

        assertThat(assume(confined, "shop.b", "")).contains("no session policy allows the sts:AssumeRole action");
        assertThat(assume(chaining, "shop.b", "")).contains("<SessionToken>");
        assertThat(assume(chaining, "shop.b", "&DurationSeconds=3601")).contains("role chaining");
        server.time.pass(900_000);
        assertThat(assume(chaining, "shop.b", "")).contains("<Code>ExpiredToken</Code>");
    }

    @Test
    void shouldStartNoSessionAfterTheKeyThatBeganTheChainIsRevoked() {
        TestSigner session = renewedTwice(BACKEND);

        server.setKeys();
        assertStartsNoSession(session);

        server.setKeys(new StaticKey(BACKEND.accessKeyId(), "another secret", "shop", "backend"));
        assertStartsNoSession(session);
        server.time.pass(HALF_AN_HOUR);
        assertThat(get(session)).contains("ExpiredTokenException");
    }

    @Test
    void shouldStartNoSessionAfterTheTokenThatBeganTheChainIsRevoked() throws GeneralSecurityException {
        String token = server.issueToken(3_600);
        grant("shop:backend assume shop.a", "shop:a assume shop.a");
        TestSigner first = logIn(token);
        TestSigner third = session(assume(session(assume(first, "shop.a", "")), "shop.a", ""));

        server.validTokens.remove(token);
        server.time.pass(10_000);

        assertStartsNoSession(first);
        assertStartsNoSession(third);
    }

    @Test
    void shouldExtendAChainOnlyUntilItsTokenExpires() throws GeneralSecurityException {
        TestSigner session = renewedTwice(logIn(server.issueToken(3_600)));

        TestSigner last = session(assume(session(assume(session, "shop.a", "")), "shop.a", ""));
        JsonObject readOnly = new JsonObject(server.sts(last, "GetReadOnlySession", ""));

        assertThat(readOnly.getString("Expiration")).startsWith("2027-01-15T09:30:");
        assertThat(get(last)).isEmpty();
        server.time.pass(HALF_AN_HOUR);
        assertThat(get(last)).contains("ExpiredTokenException");
    }

    /** Returns the second session of a chain, after the first has expired and half an hour before it expires. */
    private TestSigner renewedTwice(TestSigner origin) {
        grant("shop:backend assume shop.a", "shop:a assume shop.a", "shop:a read orders");
        TestSigner first = session(assume(origin, "shop.a", ""));
        server.time.pass(HALF_AN_HOUR);
        TestSigner second = session(assume(first, "shop.a", ""));
        server.time.pass(HALF_AN_HOUR);
        assertThat(get(second)).isEmpty();
        return second;
    }

    private void assertStartsNoSession(TestSigner session) {
        assertThat(List.of(assume(session, "shop.a", ""), server.sts(session, "GetReadOnlySession", "")))
                .allMatch(response -> response.contains("AccessDenied") && response.contains("has been revoked"));
    }

    private TestSigner logIn(String token) {
        String response = server.sts(
                ROOT,
                "AssumeRoleWithWebIdentity",
                "&RoleSessionName=test&RoleArn=arn:aws:iam::000000000000:role/serviceaccount&WebIdentityToken="
                        + token);
        return session(response.replace("WithWebIdentityResult", "Result"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            &DurationSeconds=3601                                              | MaxSessionDuration
            &Tags.member.1.Key=Kubernetes-Namespace&Tags.member.1.Value=bank   | is reserved
            &Tags.member.1.Key=a*&Tags.member.1.Value=b                        | tags.member.key
            &Tags.member.1.Key=a&Tags.member.1.Value=*                         | tags.member.value
            &Tags.member.1.Key=a&Tags.member.2.Value=b                         | ValidationError
            &Tags.member.1.Value=b                                             | a key and a value
            &TransitiveTagKeys.member.1=a                                      | must be included
            &SerialNumber=1                                                    | is not supported
            &PolicyArns.member.1.arn=x                                         | Managed policies
            """)
    void shouldRejectInvalidParameters(String parameters, String message) {
        grant("shop:backend assume shop.a", "shop:backend tag-session shop.a");

        assertThat(assume(BACKEND, "shop.a", parameters)).contains(message).doesNotContain("SessionToken");
    }

    @Test
    void shouldRejectTagsThatWouldNotFitInTheHeadersOfARequest() {
        String tags = IntStream.rangeClosed(1, 30)
                .mapToObj(i -> "&Tags.member.%d.Key=k%1$d&Tags.member.%1$d.Value=%s".formatted(i, "v".repeat(256)))
                .collect(Collectors.joining());

        assertThat(assume(BACKEND, "shop.a", tags)).contains("PackedPolicyTooLarge");
    }

    @Test
    void shouldIssueCredentialsWithoutAnIdentityWhileThePoolChecksNothing() {
        server.set(Mode.NONE);
        TestSigner session = session(assume(ROOT, "shop.a", ""));
        assertThat(put(session, "ada")).isEmpty();
        assertThat(server.sts(ROOT, "GetReadOnlySession", "")).contains("cannot prevent");

        server.set(Mode.REQUIRED);

        assertThat(put(session, "ada")).contains("UnrecognizedClientException");
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUIRED", "OBSERVE"})
    void shouldNeverLetAReadOnlySessionWrite(Mode mode) {
        server.set(mode);
        JsonObject issued = new JsonObject(server.sts(ROOT, "GetReadOnlySession", ""));
        var session = new TestSigner(
                issued.getString("AccessKeyId"), issued.getString("SecretAccessKey"), issued.getString("Token"));

        assertThat(get(session)).isEmpty();
        assertThat(server.call(session, "ListTables", "{}")).isEmpty();
        assertThat(server.call(session, "ExecuteStatement", "{`Statement`: `SELECT * FROM orders`}"))
                .isEmpty();
        assertThat(List.of(
                        put(session, "ada"),
                        server.call(session, "ExecuteStatement", "{`Statement`: `DELETE FROM orders WHERE pk = 'a'`}"),
                        server.call(session, "DeleteTable", "{`TableName`: `orders`}"),
                        server.call(
                                session, "ExportTableToPointInTime", "{`TableArn`: `orders`, `S3Bucket`: `files`}")))
                .allMatch(error -> error.contains("the session is read-only"));
        assertThat(server.sts(session, "GetReadOnlySession", "")).contains("AccessDenied");
        server.time.pass(3_600_000);
        assertThat(put(session, "ada")).contains("ExpiredTokenException");
    }

    private void grant(String... permissions) {
        server.granted.addAll(List.of(permissions));
        server.time.pass(GrantCache.DENIAL_TTL_MILLIS);
    }

    private void attach(String policy) {
        JsonObject request = new JsonObject()
                .put("ResourceArn", "arn:aws:dynamodb:us-east-1:000000000000:table/orders")
                .put("Policy", policy.replace('`', '"'));
        assertThat(server.call(ROOT, "PutResourcePolicy", request.encode())).isEmpty();
    }

    private static String allowing(String action) {
        String policy =
                "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"%s\", \"Resource\": \"*\"}}".formatted(action);
        return "&Policy=" + URLEncoder.encode(policy, StandardCharsets.UTF_8);
    }

    private String assume(TestSigner caller, String role, String parameters) {
        return server.sts(
                caller,
                "AssumeRole",
                "&RoleSessionName=test&RoleArn=arn:aws:iam::000000000000:role/" + role + parameters);
    }

    private static TestSigner session(String response) {
        assertThat(response).contains("<AssumeRoleResult>");
        return new TestSigner(
                element(response, "AccessKeyId"),
                element(response, "SecretAccessKey"),
                element(response, "SessionToken"));
    }

    private static String element(String xml, String name) {
        return xml.substring(xml.indexOf("<" + name + ">") + name.length() + 2, xml.indexOf("</" + name + ">"));
    }

    private String put(TestSigner signer, String key) {
        return server.call(signer, "PutItem", "{`TableName`: `orders`, `Item`: {`pk`: {`S`: `%s`}}}".formatted(key));
    }

    private String get(TestSigner signer) {
        return server.call(signer, "GetItem", "{`TableName`: `orders`, `Key`: {`pk`: {`S`: `ada`}}}");
    }
}
