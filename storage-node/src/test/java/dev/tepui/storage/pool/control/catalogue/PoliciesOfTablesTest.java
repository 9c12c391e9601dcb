package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests resource policies in the catalogue. */
class PoliciesOfTablesTest {
    private static final TableDefinition ORDERS = new TableDefinition(
            "orders",
            List.of(new TableDefinition.AttributeDefinition("pk", TableDefinition.KeyType.S)),
            List.of(new TableDefinition.KeyElement("pk", TableDefinition.Role.HASH)),
            List.of(),
            List.of(),
            TableDefinition.BillingMode.PAY_PER_REQUEST,
            null,
            TableDefinition.Options.NONE.withStream(new StreamSpecification(ViewType.KEYS_ONLY)));

    private final MachineGroups groups = new MachineGroups(1);
    private final VirtualTime time = new VirtualTime();
    private final Tables tables = new ReplicatedTables(
            groups,
            () -> CompletableFuture.completedFuture(0L),
            new ReplicatedTables.Follower(groups::catalogue, () -> 0),
            time,
            new ReplicatedTables.Identity(UUID::randomUUID, FakePoolTime.of(time::nowMillis), () -> "pool", "local"));

    private Reply declare(ResourcePolicies policies) {
        return tables.declare(ORDERS.with(policies), "uid")
                .toCompletableFuture()
                .join();
    }

    private Reply change(boolean ofStream, String policy, String expected) {
        return tables.change("orders", TableChange.of(new PolicyChange(ofStream, policy, expected)))
                .toCompletableFuture()
                .join();
    }

    private ResourcePolicies now() {
        return groups.catalogue().get("orders").definition().options().policies();
    }

    @Test
    void shouldReplaceOnlyTheExpectedPolicy() {
        declare(new ResourcePolicies("a", "s"));

        assertThat(change(false, "b", ""))
                .isInstanceOfSatisfying(
                        Reply.Rejected.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Kind.POLICY_NOT_FOUND));
        assertThat(change(false, "b", "a")).isInstanceOf(Reply.TableIs.class);
        assertThat(change(false, "b", "a")).as("asked twice").isInstanceOf(Reply.TableIs.class);
        assertThat(now()).isEqualTo(new ResourcePolicies("b", "s"));

        declare(ResourcePolicies.NONE);
        assertThat(now()).isNull();
    }

    @Test
    void shouldKeepUnmentionedPoliciesAndDropAStreamsPolicyWithIt() {
        declare(new ResourcePolicies("a", "s"));
        declare(null);
        assertThat(now()).isEqualTo(new ResourcePolicies("a", "s"));

        Table table = groups.catalogue().get("orders");
        groups.apply(
                Replica.CATALOGUE,
                new Command.SettleConsumers(table.number(), table.consumers().version()));
        tables.change("orders", withoutStream()).toCompletableFuture().join();
        assertThat(now()).isEqualTo(new ResourcePolicies("a", null));
    }

    private static TableChange withoutStream() {
        return TableChange.builder().stream(StreamSpecification.DISABLED).build();
    }
}
