package dev.tepui.storage.model.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.identity.Principal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTest {
    private static final Principal ORDERS = new Principal.ServiceAccount("shop", "orders", "pod-1", "AKIA1", null);
    private static final String TABLE = "arn:aws:dynamodb:us-east-1:000000000000:table/orders";
    private static final String TO_ORDERS = "{\"AWS\": \"arn:aws:iam::000000000000:role/shop.orders\"}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    "*"                                                     | ALLOWED            | SILENT | ALLOWED
                    {"AWS": "*"}                                            | ALLOWED            | SILENT | ALLOWED
                    {"AWS": "arn:aws:iam::000000000000:role/shop.orders"}   | ALLOWED            | SILENT | SILENT
                    {"AWS": ["arn:aws:iam::123456789012:role/shop.orders"]} | SILENT             | SILENT | SILENT
                    {"AWS": "arn:aws:iam::000000000000:role/shop.bills"}    | SILENT             | SILENT | SILENT
                    {"AWS": "SESSION/pod-1"}                                | ALLOWED_TO_SESSION | SILENT | SILENT
                    {"AWS": "SESSION/pod-2"}                                | SILENT             | SILENT | SILENT
                    {"AWS": "000000000000"}                                 | SILENT             | SILENT | ALLOWED
                    {"AWS": "arn:aws:iam::000000000000:root"}               | SILENT             | SILENT | ALLOWED
                    """)
    void shouldAllowThePrincipalsThatAStatementNames(
            String principal, Verdict account, Verdict unknownPeer, Verdict root) {
        Policy policy = policy(
                "Allow",
                principal.replace("SESSION", "arn:aws:sts::000000000000:assumed-role/shop.orders"),
                "dynamodb:*",
                "*");

        assertThat(verdict(policy, ORDERS)).isEqualTo(account);
        assertThat(verdict(policy, Principal.Anonymous.INSTANCE)).isEqualTo(unknownPeer);
        assertThat(verdict(policy, new Principal.Root("AKIA2"))).isEqualTo(root);
    }

    /** The account stands for all its principals. Naming it grants them nothing, but a deny applies to all. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    "*"                                                  | DENIED | DENIED
                    {"AWS": "arn:aws:iam::000000000000:root"}            | DENIED | SILENT
                    {"AWS": "arn:aws:iam::000000000000:role/shop.bills"} | SILENT | SILENT
                    {"AWS":"arn:aws:iam::123456789012:role/shop.orders"} | DENIED | SILENT
                    """)
    void shouldDenyThePrincipalsThatAStatementNames(String principal, Verdict account, Verdict unknownPeer) {
        Policy policy = policy("Deny", principal, "dynamodb:*", "*");

        assertThat(verdict(policy, ORDERS)).isEqualTo(account);
        assertThat(verdict(policy, Principal.Anonymous.INSTANCE)).isEqualTo(unknownPeer);
    }

    @ParameterizedTest
    @CsvSource({
        "dynamodb:GetItem, GetItem, ALLOWED", "DynamoDB:getitem, GetItem, ALLOWED", "dynamodb:*, GetItem, ALLOWED",
        "dynamodb:*Item, BatchGetItem, ALLOWED", "dynamodb:?etItem, GetItem, ALLOWED", "*, GetItem, ALLOWED",
        "dynamodb:GetItem, BatchGetItem, SILENT", "dynamodb:Get*, BatchGetItem, SILENT"
    })
    void shouldMatchWholeActions(String pattern, String action, Verdict expected) {
        Policy policy = policy("Allow", TO_ORDERS, pattern, "*");

        assertThat(policy.verdict(new PolicyRequest(ORDERS, "dynamodb:" + action, TABLE, key -> null)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "*, table/orders, ALLOWED",
        "arn:aws:dynamodb:us-east-1:000000000000:table/orders, table/orders, ALLOWED",
        "arn:aws:dynamodb:eu-west-1:123456789012:table/orders, table/orders, ALLOWED",
        "arn:aws:dynamodb:*:*:table/orders, table/orders/index/by-day, SILENT",
        "arn:aws:dynamodb:*:*:table/orders/index/*, table/orders/index/by-day, ALLOWED",
        "arn:aws:dynamodb:*:*:table/orders/index/*, table/orders, SILENT",
        "arn:aws:dynamodb:*:*:table/order*, table/orders/index/by-day, ALLOWED",
        "arn:aws:dynamodb:*:*:table/order, table/orders, SILENT",
        "arn:aws:s3:*:*:table/orders, table/orders, SILENT"
    })
    void shouldMatchResourcesPartByPart(String pattern, String resource, Verdict expected) {
        Policy policy = policy("Allow", TO_ORDERS, "dynamodb:Query", pattern);

        assertThat(policy.verdict(new PolicyRequest(
                        ORDERS, "dynamodb:Query", "arn:aws:dynamodb:us-east-1:000000000000:" + resource, key -> null)))
                .isEqualTo(expected);
    }

    @Test
    void shouldLetADenyOverrideAnyAllow() {
        Policy policy = Policy.ofSession("""
                {"Statement": [
                  {"Effect": "Allow", "Action": "*", "Resource": "*"},
                  {"Effect": "Deny", "NotAction": ["dynamodb:Get*", "dynamodb:Query"], "Resource": "*"},
                  {"Effect": "Deny", "Action": "dynamodb:Query", "NotResource": "arn:aws:dynamodb:*:*:table/orders"},
                  {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::photos/*"}]}""");

        assertThat(policy.verdict(new PolicyRequest(ORDERS, "dynamodb:GetItem", TABLE, key -> null)))
                .isEqualTo(Verdict.ALLOWED);
        assertThat(policy.verdict(new PolicyRequest(ORDERS, "dynamodb:PutItem", TABLE, key -> null)))
                .isEqualTo(Verdict.DENIED);
        assertThat(policy.verdict(new PolicyRequest(ORDERS, "dynamodb:Query", TABLE, key -> null)))
                .isEqualTo(Verdict.ALLOWED);
        assertThat(policy.verdict(new PolicyRequest(ORDERS, "dynamodb:Query", TABLE + "/index/by-day", key -> null)))
                .isEqualTo(Verdict.DENIED);
    }

    /** A value substituted for a variable is literal text, so an asterisk in it is not a wildcard. */
    @ParameterizedTest
    @CsvSource(
            nullValues = "none",
            value = {
                "StringEquals, ${aws:userid}-1, ada, ada-1, ALLOWED",
                "StringEquals, ${aws:userid}-1, ada, bob-1, SILENT",
                "StringLike, ${aws:userid}-*, ada, ada-7, ALLOWED",
                "StringLike, ${aws:userid}-*, *, bob-7, SILENT",
                "StringLike, ${*}-*, ada, *-7, ALLOWED",
                "StringLike, ${*}-*, ada, ada-7, SILENT",
                "StringEquals, ${AWS:UserId}, none, ada, SILENT",
                "StringNotEquals, ${aws:userid}, none, ada, ALLOWED",
                "StringEquals, '${aws:userid, ''guest''}', none, guest, ALLOWED",
                "StringEquals, '${aws:userid, ''guest''}', ada, guest, SILENT"
            })
    void shouldFillInVariables(String operator, String wanted, String user, String key, Verdict expected) {
        Map<ConditionKey, List<String>> request = user == null
                ? Map.of(ConditionKey.LEADING_KEYS, List.of(key))
                : Map.of(ConditionKey.LEADING_KEYS, List.of(key), ConditionKey.USER_ID, List.of(user));
        String statement = "{\"Effect\": \"Allow\", \"Action\": \"*\", \"Resource\": \"*\", \"Condition\":"
                + " {\"ForAllValues:" + operator + "\": {\"dynamodb:LeadingKeys\": \"" + wanted + "\"}}}";
        PolicyRequest question = new PolicyRequest(ORDERS, "dynamodb:GetItem", TABLE, request::get);

        Policy policy = Policy.ofSession("{\"Version\": \"2012-10-17\", \"Statement\": " + statement + "}");
        assertThat(policy.verdict(question)).isEqualTo(expected);

        Policy older = Policy.ofSession("{\"Statement\": " + statement + "}");
        assertThat(older.verdict(new PolicyRequest(
                                ORDERS,
                                "dynamodb:GetItem",
                                TABLE,
                                Map.of(ConditionKey.LEADING_KEYS, List.of(wanted))::get))
                        != Verdict.ALLOWED)
                .as("variables are text to older versions")
                .isEqualTo(operator.contains("Not"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "Resource": "*", "Condition": {"StringNotEquals": {"dynamodb:Select": "${aws:userid}"}}       | DENIED
            "Resource": "*", "Condition": {"ArnNotLike": {"dynamodb:Select": "arn:*:*:*:*:${aws:userid}"}} | DENIED
            "Resource": "*", "Condition": {"StringEquals": {"dynamodb:Select": "${aws:userid}"}}          | SILENT
            "Resource": "*", "Condition": {"StringLike": {"dynamodb:Select": ["${aws:userid}", "*"]}}     | DENIED
            "NotResource": "arn:aws:dynamodb:*:*:table/${aws:userid}*"                                    | DENIED
            "Resource": "arn:aws:dynamodb:*:*:table/${aws:userid}*"                                       | SILENT
            "Resource": ["arn:aws:dynamodb:*:*:table/${aws:userid}", "*"]                                 | DENIED
            """)
    void shouldMatchNothingWithAVariableThatHasNoValue(String elements, Verdict expected) {
        Policy policy = Policy.ofSession(
                "{\"Version\": \"2012-10-17\", \"Statement\": {\"Effect\": \"Deny\", \"Action\": \"*\", " + elements
                        + "}}");
        Map<ConditionKey, List<String>> request = Map.of(ConditionKey.SELECT, List.of(TABLE));

        assertThat(policy.verdict(new PolicyRequest(ORDERS, "dynamodb:GetItem", TABLE, request::get)))
                .isEqualTo(expected);
    }

    @Test
    void shouldFillInVariablesOfResources() {
        Policy policy = Policy.ofSession("""
                {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": "dynamodb:GetItem",
                  "Resource": "arn:aws:dynamodb:*:*:table/${aws:PrincipalTag/kubernetes-namespace}-*"}}""");

        assertThat(policy.verdict(new PolicyRequest(ORDERS, "dynamodb:GetItem", TABLE, key -> List.of("ord"))))
                .isEqualTo(Verdict.SILENT);
        assertThat(policy.verdict(
                        new PolicyRequest(ORDERS, "dynamodb:GetItem", TABLE + "-1", key -> List.of("orders"))))
                .isEqualTo(Verdict.ALLOWED);
    }

    @Test
    void shouldWarnOfScansOfEverything() {
        String statement = """
                {"Statement": {"Effect": "Allow", "Action": "%s", "Resource": "*",
                  "Condition": {"ForAllValues:StringEquals": {"dynamodb:LeadingKeys": "ada"}%s}}}""";

        assertThat(Policy.ofSession(statement.formatted("dynamodb:*", "")).warnings("orders"))
                .singleElement()
                .asString()
                .contains("dynamodb:Scan");
        assertThat(Policy.ofSession(statement.formatted("dynamodb:Query", "")).warnings("orders"))
                .isEmpty();
        assertThat(Policy.ofSession(statement.formatted("*", ", \"Null\": {\"dynamodb:LeadingKeys\": \"false\"}"))
                        .warnings("orders"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "arn:aws:dynamodb:*:*:table/orders, false",
        "arn:aws:dynamodb:*:*:table/orders/index/*, false",
        "arn:aws:dynamodb:*:*:table/orders*, false",
        "arn:aws:dynamodb:*:*:table/o?ders/index/by-day, false",
        "arn:aws:dynamodb:*:*:table/${aws:username}, false",
        "*, false",
        "arn:aws:dynamodb:*:*:table/order, true",
        "arn:aws:dynamodb:*:*:table/orders2/index/*, true",
        "arn:aws:dynamodb:*:*:table/?-orders, true"
    })
    void shouldWarnOfStatementsAboutOtherTables(String resource, boolean warns) {
        Policy policy = Policy.ofResource("{\"Version\": \"2012-10-17\", \"Statement\": {"
                + statement(Map.of("Resource", "\"" + resource + "\""))
                + "}}");

        assertThat(policy.warnings("orders")).hasSize(warns ? 1 : 0);
    }

    /** No element is silently ignored, because it could be the one that protects the table. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    {"Statement"                                      | invalid JSON
                    []                                                | The policy: must be an object
                    {}                                                | The policy has no Statement
                    {"Statement": [], "Note": "x"}                    | The policy: has an unknown element Note
                    {"Statement": [{S}], "Statement": [{S}]}          | Duplicate field 'Statement'
                    {"Statement": [{S}]} {}                           | unexpected content after the policy
                    {"Version": "2025-01-01", "Statement": [{S}]}     | Version: "2025-01-01" is not supported
                    {"Statement": [{S}, {"Effect": "Deny"}]}          | Statement[1]: must have Action or NotAction
                    {"Statement": [{"Sid": "a", S}, {"Sid": "a", S}]} | Statement[1].Sid: another statement has the same
                    """)
    void shouldRejectInvalidPolicies(String json, String message) {
        assertRejected(json.replace("S}", statement(Map.of()) + "}"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    Effect       | "allow"                                          | .Effect: must be Allow or Deny
                    Action | "dynamodb:GetItems" | .Action: "dynamodb:GetItems" is not a DynamoDB action
                    Action | "s3:GetObject" | .Action: "s3:GetObject" is not a DynamoDB action
                    Action       | []                                               | .Action: is empty
                    Resource     | "orders"                                         | .Resource: "orders" is not an ARN
                    NotAction    | "dynamodb:GetItem"                               | must have Action or NotAction
                    NotPrincipal | "*" | .NotPrincipal: is not supported; use
                    Principal | {"Service": "x"} | .Principal: must be "*" or {"AWS": …}
                    Principal    | {"AWS": "arn:aws:iam::000000000000:user/ada"}    | a ServiceAccount is arn:aws:iam::
                    Principal    | {"AWS": "arn:aws:iam::000000000000:role/shop.*"} | is not a valid principal
                    """)
    void shouldRejectUnsupportedStatements(String element, String value, String message) {
        assertRejected("{\"Statement\": {" + statement(Map.of(element, value)) + "}}", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    StringEqual | dynamodb:Select | COUNT | .Condition.StringEqual.dynamodb:Select: unknown operator
                    StringEquals | aws:SourceVpc | vpc-1 | .aws:SourceVpc: this condition key is not supported
                    StringEquals | dynamodb:LeadingKeys | ada | use ForAllValues:StringEquals or ForAnyValue:String
                    NullIfExists    | dynamodb:Select      | true                    | unknown operator NullIfExists
                    Null            | dynamodb:Select      | yes                     | must be true or false
                    Bool            | dynamodb:Select      | yes                     | "yes" is not true or false
                    NumericLessThan | dynamodb:Select      | ten                     | "ten" is not a number
                    DateLessThan    | aws:CurrentTime      | soon                    | "soon" is not a date
                    IpAddress | aws:SourceIp | 10.0.0.0/33 | "10.0.0.0/33" is not an IP address range
                    IpAddress | aws:SourceIp | 1:2::3::4 | "1:2::3::4" is not an IP address range
                    StringEquals    | dynamodb:Select      | ${aws:userid            | has an unterminated variable
                    StringEquals | dynamodb:Select | ${dynamodb:LeadingKeys} | unknown variable ${dynamodb:
                    """)
    void shouldRejectUnsupportedConditions(String operator, String key, String value, String message) {
        String condition = "{\"" + operator + "\": {\"" + key + "\": \"" + value + "\"}}";
        assertRejected(
                "{\"Version\": \"2012-10-17\", \"Statement\": {" + statement(Map.of("Condition", condition)) + "}}",
                message);
    }

    private static void assertRejected(String json, String message) {
        assertThatThrownBy(() -> Policy.ofResource(json))
                .isInstanceOf(PolicyException.class)
                .hasMessageContaining(message);
    }

    /** Returns a valid statement in which the given elements are overridden. */
    private static String statement(Map<String, String> elements) {
        Map<String, String> all = new TreeMap<>(
                Map.of("Effect", "\"Deny\"", "Action", "\"*\"", "Resource", "\"*\"", "Principal", "\"*\""));
        all.putAll(elements);
        return all.entrySet().stream()
                .map(element -> "\"" + element.getKey() + "\": " + element.getValue())
                .collect(Collectors.joining(", "));
    }

    private static Policy policy(String effect, String principal, String action, String resource) {
        Map<String, String> elements = Map.of(
                "Effect", "\"" + effect + "\"",
                "Principal", principal,
                "Action", "\"" + action + "\"",
                "Resource", "\"" + resource + "\"");
        return Policy.ofResource("{\"Statement\": {" + statement(elements) + "}}");
    }

    private static Verdict verdict(Policy policy, Principal principal) {
        return policy.verdict(new PolicyRequest(principal, "dynamodb:GetItem", TABLE, key -> null));
    }
}
