package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.table.CreateTable;
import dev.tepui.storage.api.operation.table.TableDescription;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.api.policy.PolicyOperations;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.Verdict;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.wire.json.PolicyJson;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Policies that members of an earlier release cannot parse are rejected until the pool has been upgraded. */
class PolicyUpgradeTest {
    private static final int BEFORE = PoolFeature.BULK_PUTS.since() - 1;
    private static final String UPGRADED = "when all members of the pool have been upgraded";
    private static final List<String> LATER = List.of(
            policy("'dynamodb:*'", "'Null': {'aws:ResourceTag/team': 'true'}"),
            policy("'dynamodb:*'", "'Null': {'aws:RequestTag/team': 'true'}"),
            policy("'dynamodb:*'", "'ForAllValues:StringEquals': {'aws:TagKeys': 'team'}"),
            policy("'dynamodb:*'", "'StringNotEquals': {'aws:username': '${aws:ResourceTag/team}'}"),
            policy("['dynamodb:DescribeTable', 'dynamodb:SearchVectors']", ""),
            policy("['dynamodb:DescribeTable', 'dynamodb:Bulk*']", ""));

    private static String policy(String actions, String condition) {
        String template = """
                {'Version': '2012-10-17', 'Statement':
                 {'Effect': 'Allow', 'Principal': '*', 'Action': %s, 'Resource': '*', 'Condition': {%s}}}""";
        return template.formatted(actions, condition).replace('\'', '"');
    }

    private static void run(Operation operation, String name, JsonObject request) {
        operation
                .handle(Requests.call(Principal.Anonymous.INSTANCE, name, request.encode()))
                .toCompletableFuture()
                .join();
    }

    private static Verdict verdict(String policy, int poolVersion) {
        Catalogue tables = Requests.catalogue(policy);
        Catalogue catalogue = new Catalogue(1, tables.tables(), tables.sweeps(), null, poolVersion);
        Call call = Requests.call(Requests.account("shop", "web", null), "DescribeTable", "{\"TableName\":\"orders\"}");
        return new RequestPolicies("DescribeTable", call, catalogue, 1, false)
                .ofResource(Requests.demands("DescribeTable", call, null).getFirst());
    }

    @ParameterizedTest
    @FieldSource("LATER")
    void shouldRejectThePolicyInRequestsAndManifests(String policy) {
        InMemoryPool pool = new InMemoryPool();
        pool.write(Replica.CATALOGUE, new Command.RaiseVersion(BEFORE));
        Operation create =
                new CreateTable(pool, new TableDescription(() -> 1, new TableEncryption("r", false)), () -> BEFORE);
        Operation put =
                PolicyOperations.of(pool, pool, FakePoolTime.of(() -> 1)).get("PutResourcePolicy");
        JsonObject table = new JsonObject("""
                {"TableName": "people", "BillingMode": "PAY_PER_REQUEST",
                 "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"}],
                 "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}]}""");

        assertThatThrownBy(() -> run(create, "CreateTable", table.copy().put("ResourcePolicy", policy)))
                .hasMessageContaining(UPGRADED);
        run(create, "CreateTable", table);
        assertThatThrownBy(() -> run(
                        put,
                        "PutResourcePolicy",
                        JsonObject.of("ResourceArn", PolicyServer.TABLE_ARN, "Policy", policy)))
                .hasMessageContaining(UPGRADED);
        assertThat(PolicyJson.problem(new ResourcePolicies(null, policy), BEFORE, true))
                .contains(UPGRADED);
        assertThat(PolicyJson.problem(new ResourcePolicies(null, policy), PoolFeature.BULK_PUTS.since(), true))
                .isNull();
    }

    @ParameterizedTest
    @FieldSource("LATER")
    void shouldDenyEverythingWhileAStoredPolicyIsNotSupported(String policy) {
        assertThat(verdict(policy, BEFORE)).isEqualTo(Verdict.DENIED);
        assertThat(verdict(policy, PoolFeature.BULK_PUTS.since())).isEqualTo(Verdict.ALLOWED);
    }

    @Test
    void shouldKeepAcceptingEarlierPolicies() {
        String policy = policy("'dynamodb:*'", "'Null': {'aws:PrincipalTag/kubernetes-namespace': 'false'}");

        assertThat(verdict(policy, PoolFeature.POLICIES.since())).isEqualTo(Verdict.ALLOWED);
    }

    @Test
    void shouldRejectATagConditionThatCouldNeverMatch() {
        for (String key : List.of("aws:ResourceTag", "aws:ResourceTag/", "aws:RequestTag/*", "aws:TagKeys/team")) {
            assertThatThrownBy(() -> Policy.ofResource(policy("'*'", "'Null': {'" + key + "': 'true'}")))
                    .hasMessageContaining(key + ": this condition key is not supported");
        }
        assertThatThrownBy(() -> Policy.ofResource(policy("'*'", "'StringEquals': {'aws:TagKeys': 'team'}")))
                .hasMessageContaining("multivalued");
    }
}
