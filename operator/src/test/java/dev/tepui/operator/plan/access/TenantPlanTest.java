package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.TenantEntry;
import dev.tepui.admin.TenantEntry.Holding;
import dev.tepui.admin.TenantEntry.State;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ObservedPoolDeletion;
import dev.tepui.operator.observe.ObservedTenants;
import dev.tepui.operator.plan.pool.PoolDeletion;
import dev.tepui.operator.plan.table.TenantAdmission;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The namespace {@code shop} has a Table for the pool, unless a test deletes it. */
class TenantPlanTest {
    private static final String OLD = "111111111111";
    private static final String ALL = "{namespaceSelector: {}}";
    private static final String PINNED = "{namespaceSelector: {}, tenants: [{namespace: shop, accountID: '%s'}]}";

    private final Map<String, Namespace> namespaces =
            new HashMap<>(Map.of("shop", namespace("shop"), "web", namespace("web")));

    private static Namespace namespace(String name) {
        return new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid("uid-" + name)
                .addToLabels("tier", "gold")
                .endMetadata()
                .build();
    }

    private static Holding holding(String namespace, String uid, State state, int tables) {
        return new Holding(
                new TenantEntry(OLD, namespace, uid, state, new TenantEntry.Limits(0, 0, 0, 0), List.of()),
                tables,
                false);
    }

    private static StoragePool pool(String sharing) {
        return new KubernetesSerialization()
                .unmarshal(
                        "metadata: {namespace: platform, name: shared}\nspec: {sharing: " + sharing + "}",
                        StoragePool.class);
    }

    private TenantPlan plan(String sharing, Holding... accounts) {
        return plan(sharing, List.of(), accounts);
    }

    private TenantPlan plan(String sharing, List<String> withKeptData, Holding... accounts) {
        var request = new ObservedTenants.Request(List.of(), Set.of(), Set.of());
        return new TenantPlan(
                new ObservedTenants(pool(sharing), false, namespaces, Map.of("shop", request)),
                List.of(accounts),
                withKeptData);
    }

    private static List<String> states(TenantPlan plan) {
        return plan.statuses().stream()
                .map(status ->
                        status.namespace() + " " + status.state() + (OLD.equals(status.accountID()) ? " old" : ""))
                .toList();
    }

    @Test
    void shouldAdmitOnlyANamespaceThatAsksAndThenChangeNothing() {
        TenantPlan first = plan(ALL);

        assertThat(states(first)).containsExactly("shop Active");
        assertThat(plan(ALL).changes()).isEqualTo(first.changes());
        assertThat(plan(ALL, new Holding(first.changes().getFirst(), 1, false)).changes())
                .isEmpty();
    }

    @Test
    void shouldReturnAnAccountWithKeptDataOnlyToANamespaceOfTheSameName() {
        List<String> kept = List.of(OLD);

        assertThat(states(plan(ALL, kept, holding("shop", "deleted", State.RETIRED, 0))))
                .containsExactly("shop Active old");
        assertThat(states(plan(ALL, kept, holding("shop", "deleted", State.ACTIVE, 0))))
                .containsExactly("shop Active old");
        assertThat(states(plan(ALL, kept, holding("web", "deleted", State.RETIRED, 0))))
                .containsExactly("shop Active");
        assertThat(states(plan(ALL, kept, holding("shop", "deleted", State.RETIRED, 1))))
                .contains("shop Held");
        assertThat(states(plan("null", kept, holding("shop", "deleted", State.RETIRED, 0))))
                .containsExactly("shop Denied");
    }

    @Test
    void shouldEvaluateTheSelector() {
        Map.of(
                        "matchLabels: {tier: gold}",
                        "Active",
                        "matchLabels: {tier: gold, zone: a}",
                        "Denied",
                        "matchExpressions: [{key: tier, operator: In, values: [gold]}]",
                        "Active",
                        "matchExpressions: [{key: tier, operator: NotIn, values: [gold]}]",
                        "Denied",
                        "matchExpressions: [{key: zone, operator: Exists}]",
                        "Denied",
                        "matchExpressions: [{key: zone, operator: DoesNotExist}]",
                        "Active")
                .forEach((selector, state) -> assertThat(states(plan("{namespaceSelector: {" + selector + "}}")))
                        .as(selector)
                        .containsExactly("shop " + state));
    }

    @Test
    void shouldCombineTheDefaultsWithTheSettingsOfTheNamespace() {
        TenantEntry entry = plan("""
                {namespaceSelector: {}, quota: {tables: 5, storage: 1Ki}, allowedDestinations: ['s3://b/{namespace}'],
                  tenants: [{namespace: shop, quota: {tables: 9}, allowedDestinations: ['http://hook']}]}
                """).changes().getFirst();

        assertThat(entry.limits()).isEqualTo(new TenantEntry.Limits(9, 1024, 0, 0));
        assertThat(entry.destinations()).containsExactly("s3://b/shop", "http://hook");
    }

    @Test
    void shouldSuspendAnAccountWithoutConsentAndReturnItLater() {
        assertThat(plan("null", holding("shop", "uid-shop", State.ACTIVE, 0)).changes())
                .extracting(TenantEntry::state)
                .containsExactly(State.SUSPENDED);
        assertThat(states(plan(ALL, holding("shop", "uid-shop", State.SUSPENDED, 1))))
                .containsExactly("shop Active old");
    }

    @Test
    void shouldRemoveTheAccountOfADeletedNamespaceOnlyWithoutData() {
        namespaces.remove("shop");
        Holding empty = holding("shop", "uid-shop", State.ACTIVE, 0);

        assertThat(plan(ALL, empty).removals()).containsExactly(OLD);
        assertThat(states(plan(ALL, new Holding(empty.tenant(), 0, true)))).containsExactly("shop Retired old");
        assertThat(states(plan(ALL, new Holding(empty.tenant(), 1, false)))).containsExactly("shop Retired old");
    }

    @Test
    void shouldHoldANamesakeUntilTheOwnerChoosesItsAccount() {
        Holding earlier = holding("shop", "earlier", State.ACTIVE, 1);

        assertThat(states(plan(ALL, earlier))).containsExactly("shop Held", "shop Retired old");
        assertThat(states(plan(PINNED.formatted(OLD), earlier))).containsExactly("shop Active old");
        assertThat(plan(PINNED.formatted("222222222222"), earlier).changes())
                .extracting(TenantEntry::state)
                .containsExactly(State.RETIRED, State.ACTIVE);
    }

    @Test
    void shouldNeitherTakeNorAbandonAnAccountThatIsInUse() {
        assertThat(states(plan(PINNED.formatted(OLD), holding("web", "uid-web", State.SUSPENDED, 1))))
                .containsExactly("shop Held", "web Denied old");
        assertThat(states(plan(PINNED.formatted("222222222222"), holding("shop", "uid-shop", State.ACTIVE, 1))))
                .containsExactly("shop Active old");
    }

    @Test
    void shouldReturnARecoveredAccountToTheNamespaceOfItsName() {
        assertThat(states(plan(ALL, holding("shop", "earlier", State.RECOVERED, 1))))
                .containsExactly("shop Active old");
        assertThat(states(plan(ALL, holding("web", "earlier", State.RECOVERED, 1))))
                .containsExactly("shop Active", "web Recovered old");
    }

    @Test
    void shouldReportThatANewPoolIsStarting() {
        Tenancy shop = new Tenancy(new PoolNames("platform", "shared"), "shop");

        assertThat(TenantAdmission.obstacle(shop, Optional.of(pool(ALL)), Optional.empty())
                        .orElseThrow()
                        .message())
                .endsWith("admits this namespace when it has started with a supported release.");
    }

    @Test
    void shouldKeepANewTenantPendingUntilAllMembersHaveItsKey() {
        StoragePool pool = pool(ALL);
        PoolTenantStatus admitted = plan(PINNED.formatted(OLD)).statuses().getFirst();
        List<NodeStatus> members = Stream.of("['" + OLD + "']", "[]")
                .map(accounts -> new KubernetesSerialization()
                        .unmarshal("access: {accounts: " + accounts + "}", NodeStatus.class))
                .toList();

        assertThat(TenantAdmission.awaitingKey(admitted, pool, members).state())
                .isEqualTo(PoolTenantStatus.State.Pending);
        PoolTenantStatus obstructed = admitted.with(admitted.state(), "The key is unusable.");
        assertThat(TenantAdmission.awaitingKey(obstructed, pool, members).message())
                .isEqualTo("The key is unusable.");
        assertThat(TenantAdmission.awaitingKey(admitted, pool, members.subList(0, 1)))
                .isEqualTo(admitted);
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().tenants = List.of(admitted);
        assertThat(TenantAdmission.awaitingKey(admitted, pool, members)).isEqualTo(admitted);
    }

    @Test
    void shouldBlockTheDeletionOfAPoolWithTablesOfATenant() {
        StoragePool pool = pool(ALL);
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().tenants =
                plan(ALL, holding("gone", "earlier", State.RETIRED, 1)).statuses();

        assertThat(PoolDeletion.decide(new ObservedPoolDeletion(pool, List.of(), Optional.empty(), false)))
                .asString()
                .contains("holds tables of these namespaces: gone");
    }
}
