package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.node.Features;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedAccount;
import dev.tepui.storage.simulation.scenario.AccountResources.Request;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends every operation and every admin route of an account, beside two accounts whose resources have the same names.
 * The account must not read, change or learn of those resources, however it refers to them.
 */
@IntegrationTest
class TenantIsolationTest {
    private static final Setup OPEN = new Setup(1, Map.of("TEPUI_ARCHIVE_SECONDS", "1"));
    private static final Setup SETUP = OPEN.shared();
    private static final String NO_ACCOUNT = "333333333333";

    private final List<Request> requests = Request.all();
    private final SoftAssertions softly = new SoftAssertions();

    @TempDir
    private Path directory;

    @Test
    void shouldCoverEveryOperationAndRoute() {
        List<String> covered = requests.stream().map(Request::operation).toList();

        assertThat(covered).containsAll(Features.operationNames());
        Scripts.run(
                directory,
                SETUP,
                world -> assertThat(world.members().getFirst().accountRoutes())
                        .isNotEmpty()
                        .allMatch(route -> covered.stream().anyMatch(operation -> operation.matches(route))));
    }

    @ParameterizedTest
    @EnumSource(names = {"RED", "OWNER"})
    void shouldConfineEveryRequestToItsAccount(SimulatedAccount account) {
        Scripts.run(directory, SETUP, world -> {
            List<AccountResources> others = Stream.of(SimulatedAccount.values())
                    .filter(other -> other != account)
                    .map(other -> new AccountResources(world, other))
                    .toList();
            requests.stream()
                    .filter(request -> request.kind().equals("set-up"))
                    .forEach(request ->
                            others.forEach(other -> other.run(request).expecting()));
            List<List<String>> before =
                    others.stream().map(AccountResources::view).toList();
            AccountResources own = new AccountResources(world, account);

            for (Request request : requests) {
                others.forEach(other -> checkReferences(own, request.with(Map.of("new", "stolen")), other));
                Response response = own.run(request);
                softly.assertThat(response.error())
                        .as("%s: %s", request.operation(), response)
                        .isEqualTo(request.error());
                softly.assertThat(response.toString()).as(request.operation()).doesNotContain("~");
                others.forEach(other -> checkNoSecret(request, response, other));
            }

            for (int other = 0; other < others.size(); other++) {
                softly.assertThat(others.get(other).view()).containsExactlyElementsOf(before.get(other));
            }
            softly.assertThat(own.view().getFirst()).as("the tables").doesNotContain("stolen");
        });
        softly.assertAll();
    }

    @ParameterizedTest
    @CsvSource({"false, OWNER", "true, OWNER", "true, RED"})
    void shouldRejectEveryArnOfAnotherAccountOrRegion(boolean isShared, SimulatedAccount account) {
        Scripts.run(directory, isShared ? SETUP : OPEN, world -> {
            AccountResources own = new AccountResources(world, account);
            requests.stream()
                    .filter(request -> request.kind().equals("set-up"))
                    .forEach(request -> own.run(request).expecting());
            List<String> before = own.view();
            Map<String, String> byArn =
                    Map.of("table", account.tableArn("orders"), "scaled", account.tableArn("scaled"), "new", "unused");
            String local = ":us-east-1:" + account.id + ":";

            for (Request template : requests) {
                Request request = template.with(byArn).with(own.variables);
                if (takesArn(request) && request.body().contains(local)) {
                    checkRejected(own, request, local, ":us-east-1:" + NO_ACCOUNT + ":", "AccessDeniedException");
                    checkRejected(own, request, local, ":ap-south-1:" + account.id + ":", "ValidationException");
                }
            }

            softly.assertThat(own.view()).containsExactlyElementsOf(before);
        });
        softly.assertAll();
    }

    /** The admin API finds backups by their unique IDs, and the other parameters take only names. */
    private static boolean takesArn(Request request) {
        return !request.operation().contains(" ")
                && !(request.operation().equals("ListStreams") && request.body().contains("TableName"))
                && Stream.of("table/arn:", "GlobalTableName", "SourceTableName").noneMatch(request.body()::contains);
    }

    private void checkRejected(AccountResources own, Request request, String local, String foreign, String error) {
        Response response = own.send(
                new Request(request.kind(), request.operation(), request.body().replace(local, foreign), ""));
        softly.assertThat(response.error()).as("%s: %s", request, response).isEqualTo(error);
        softly.assertThat(response.toString())
                .as("%s", request)
                .containsAnyOf("belongs to the", "no resource-based policy allows");
    }

    /** Refers to the other account's resources in every way. */
    private void checkReferences(AccountResources own, Request request, AccountResources other) {
        String id = other.account.id;
        Map<String, String> byArn = new HashMap<>(other.variables);
        byArn.keySet().removeAll(Set.of("mark", "ownTableId"));
        byArn.putAll(Map.of("table", other.account.tableArn("orders"), "scaled", other.account.tableArn("scaled")));
        // The owner's clients may learn which accounts exist.
        compare(own, request, byArn, other, Map.entry(id, own.account == SimulatedAccount.OWNER ? id : NO_ACCOUNT));

        Map<String, String> byStoredName =
                Map.of("table", id + "~orders", "scaled", id + "~scaled", "arn", own.account.tableArn(id + "~orders"));
        compare(own, request, byStoredName, other, Map.entry(id + "~", NO_ACCOUNT + "~"));

        if (!request.operation().equals("CreateTable")) {
            Map<String, String> byName =
                    Map.of("table", other.mark(), "scaled", other.mark(), "arn", own.account.tableArn(other.mark()));
            compare(own, request, byName, other, Map.entry(other.mark(), "absent"));
        }
        for (String name : List.of(
                "BackupArn", "BulkOperationArn", "ExportArn", "ImportArn", "ScalableTargetARN", "id", "keptId")) {
            String inOwnAccount = other.variables.get(name).replace(":" + id + ":", ":" + own.account.id + ":");
            String end = inOwnAccount.substring(inOwnAccount.length() - 8);
            compare(own, request, Map.of(name, inOwnAccount), other, Map.entry(end, "abcdef01"));
        }
    }

    /** The response must be the same after {@code toAbsent} has turned the references into those of nothing. */
    private void compare(
            AccountResources own,
            Request template,
            Map<String, String> references,
            AccountResources other,
            Map.Entry<String, String> toAbsent) {
        Request request = template.with(references);
        if (request.equals(template)) {
            return;
        }
        UnaryOperator<String> absent = text -> text.replace(toAbsent.getKey(), toAbsent.getValue());
        Response response = own.send(request);
        Response control = own.send(
                new Request(request.kind(), absent.apply(request.operation()), absent.apply(request.body()), ""));
        softly.assertThat(absent.apply(response.toString()))
                .as("%s", request)
                .isEqualTo(absent.apply(control.toString()));
        checkNoSecret(request, response, other);
    }

    /** An error may repeat what the request contains. An iterator contains the ARN of its stream. */
    private void checkNoSecret(Request request, Response response, AccountResources other) {
        String sent =
                request.toString().replace(other.variables.get("ShardIterator"), other.variables.get("StreamArn"));
        softly.assertThat(other.secrets())
                .as("%s: %s", request, response)
                .noneMatch(secret -> response.toString().contains(secret) && !sent.contains(secret));
    }
}
