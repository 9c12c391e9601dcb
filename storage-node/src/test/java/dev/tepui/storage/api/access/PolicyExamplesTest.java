package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.identity.RoleChain;
import dev.tepui.storage.model.policy.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example policies in the manual behave as documented. */
class PolicyExamplesTest {
    private static final Pattern EXAMPLE =
            Pattern.compile("## ([^\n]+)\n(?:(?!\n## ).)*?```json\n(.*?)\n```", Pattern.DOTALL);
    private static final String USER = "Items of one user";
    private static final Map<String, String> EXAMPLES = examples();

    /** The policy under a heading of the manual. */
    static String example(String heading) {
        return EXAMPLES.get(heading);
    }

    private static Map<String, String> examples() {
        try {
            Map<String, String> examples = new TreeMap<>();
            for (MatchResult example : EXAMPLE.matcher(Files.readString(Path.of("../docs/policies.md")))
                    .results()
                    .toList()) {
                examples.put(example.group(1), example.group(2));
            }
            return examples;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    Items of one user            | shop.web        | GetItem ada                       | ALLOWED
                    Items of one user            | shop.web        | PutItem ada                       | ALLOWED
                    Items of one user            | shop.web        | Query ada                         | ALLOWED
                    Items of one user            | shop.web        | GetItem bob                       | SILENT
                    Items of one user            | shop.web        | Query bob                         | SILENT
                    Items of one user            | shop.web        | Scan                              | SILENT
                    Items of one user            | shop.web        | DeleteTable                       | SILENT
                    Items of one namespace       | shop.web        | GetItem shop#1                    | ALLOWED
                    Items of one namespace       | shop.web        | Query shop#1                      | ALLOWED
                    Items of one namespace       | shop.web        | Query shopping#1                  | SILENT
                    Items of one namespace       | bank.web        | GetItem shop#1                    | SILENT
                    Only some attributes         | reports.monthly | GetItem ada price                 | ALLOWED
                    Only some attributes         | reports.monthly | Query ada customer, price         | ALLOWED
                    Only some attributes         | reports.monthly | Scan price                        | ALLOWED
                    Only some attributes         | reports.monthly | GetItem ada                       | SILENT
                    Only some attributes         | reports.monthly | Scan                              | SILENT
                    Only some attributes         | reports.monthly | GetItem ada price, address.street | SILENT
                    Only some attributes         | shop.web        | GetItem ada price                 | SILENT
                    TLS only                     | shop.web        | GetItem ada                       | DENIED
                    """)
    void shouldBehaveAsDocumented(String example, String account, String request, Verdict expected) {
        String policy = EXAMPLES.get(example);
        boolean isOfSession = example.equals(USER);
        String[] name = account.split("\\.");
        String[] words = request.split(" ", 3);
        RoleChain tagged =
                new RoleChain("backend", List.of(), List.of(new RoleChain.SessionTag("customer", "ada", false)));
        Principal caller = isOfSession
                ? new Principal.ServiceAccount(Account.OWNER, name[0], name[1], "ada", "ASIA1", policy, tagged)
                : Requests.account(name[0], name[1], null);
        Call call = Requests.call(caller, words[0], json(words));

        Catalogue catalogue = Requests.catalogue(isOfSession ? null : policy);
        RequestPolicies policies = new RequestPolicies(words[0], call, catalogue, 1, false);

        assertThat(Requests.demands(words[0], call, catalogue.get("orders")))
                .isNotEmpty()
                .allSatisfy(demand -> assertThat(isOfSession ? policies.ofSession(demand) : policies.ofResource(demand))
                        .isEqualTo(expected));
    }

    @Test
    void shouldTryEveryExample() {
        // TagConditionsTest uses the example with a tag.
        assertThat(EXAMPLES)
                .containsOnlyKeys(
                        USER, "Items of one namespace", "Only some attributes", "Tables with a tag", "TLS only");
    }

    /** Builds a request from an operation, a partition key, and what it requests of the items. */
    private static String json(String[] words) {
        StringBuilder json = new StringBuilder("{\"TableName\": \"orders\"");
        boolean isScan = words[0].equals("Scan");
        if (!isScan && words.length > 1) {
            String key = "{\"customer\": {\"S\": \"" + words[1] + "\"}, \"placedAt\": {\"N\": \"1\"}}";
            json.append(
                    switch (words[0]) {
                        case "Query" ->
                            ", \"KeyConditionExpression\": \"customer = :c\","
                                    + " \"ExpressionAttributeValues\": {\":c\": {\"S\": \"" + words[1] + "\"}}";
                        case "PutItem" -> ", \"Item\": " + key;
                        default -> ", \"Key\": " + key;
                    });
        }
        int wanted = isScan ? 1 : 2;
        if (words.length > wanted) {
            json.append(", \"ProjectionExpression\": \"").append(words[wanted]).append('"');
        }
        return json.append('}').toString();
    }
}
