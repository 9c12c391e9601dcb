package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.feature.undo.UndoFeature;
import dev.tepui.storage.model.policy.ConditionKey;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.node.Features;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Golden test of the condition keys of requests. The file has one line per operation and request, followed by each
 * action with its keys and their values.
 */
class RequestConditionKeysTest {
    private static final Path FILE = Path.of("src/test/resources/golden/access/keys.txt");
    private static final Table ORDERS = Requests.catalogue(null).get("orders");

    @Test
    void shouldMatchTheGoldenFile() throws IOException {
        String expected = Files.readString(FILE);
        StringBuilder actual = new StringBuilder();
        for (String line : expected.lines().toList()) {
            if (line.startsWith("    ")) {
                continue;
            }
            actual.append(line).append('\n');
            if (!line.isEmpty() && !line.startsWith("#")) {
                int space = line.indexOf(' ');
                keys(line.substring(0, space), line.substring(space + 1), actual);
            }
        }
        GoldenFile.assertMatches(FILE, actual.toString());
    }

    private static void keys(String operation, String json, StringBuilder out) {
        Call call = Requests.call(Requests.account("shop", "orders", null), operation, json);
        for (RequiredPermission demand : Requests.demands(operation, call, ORDERS)) {
            RequestConditionKeys keys = new RequestConditionKeys(
                    new RequestConditionKeys.Context(operation, call, Requests.NOW_MILLIS), demand, ORDERS, false);
            List<String> values = new ArrayList<>();
            for (ConditionKey key : EnumSet.range(ConditionKey.LEADING_KEYS, ConditionKey.FULL_TABLE_SCAN)) {
                if (!keys.values(key).isEmpty()) {
                    values.add(key.text().replace("dynamodb:", "") + "=" + String.join(",", keys.values(key)));
                }
            }
            out.append("    ")
                    .append(demand.action())
                    .append("  ")
                    .append(String.join("  ", values))
                    .append('\n');
        }
    }

    @Test
    void shouldSupplyTheKeysOfTheCaller() {
        Call call = Requests.call(Requests.account("shop", "orders", null), "ListTables", "{}");
        RequestConditionKeys keys = new RequestConditionKeys(
                new RequestConditionKeys.Context("ListTables", call, Requests.NOW_MILLIS),
                Requests.demands("ListTables", call, null).get(0),
                null,
                false);

        assertThat(EnumSet.range(ConditionKey.PRINCIPAL_ARN, ConditionKey.CURRENT_TIME).stream()
                        .filter(key -> key != ConditionKey.PRINCIPAL_TAG)
                        .map(key -> key.text() + "=" + String.join(",", keys.values(key))))
                .containsExactly(
                        "aws:PrincipalArn=arn:aws:iam::000000000000:role/shop.orders",
                        "aws:PrincipalTag/kubernetes-namespace=shop",
                        "aws:PrincipalTag/kubernetes-service-account=orders",
                        "aws:userid=shop.orders:pod-1",
                        "aws:username=shop.orders",
                        "aws:SourceIp=10.1.2.3",
                        "aws:SecureTransport=false",
                        "aws:CurrentTime=2025-11-24T16:00:00Z");
    }

    /** An operation without an example could execute without submitting its plan. */
    @Test
    void shouldHaveAnExampleOfEveryOperationWithPlans() throws IOException {
        List<String> examples = Files.readAllLines(FILE).stream()
                .map(line -> line.split(" ")[0])
                .toList();

        // The plans of a bulk put are submitted by its job; see BulkPutFaultsTest. UndoTest covers the others.
        assertThat(Features.operationNames().stream().filter(new RequiredPermissions("us-east-1")::hasPlans))
                .filteredOn(
                        operation -> !operation.equals("StartBulkPutItems") && !UndoFeature.NAMES.contains(operation))
                .hasSize(15)
                .isSubsetOf(examples);
    }
}
