package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the catalogue manages stream sinks. */
class SinksOfTablesTest {
    private final Machines group = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));

    @Test
    void shouldKeepANewTableCreatingUntilItsChangesAreCaptured() {
        Table table = declare(sink("shop", "http://shop"));
        assertThat(table.status()).isEqualTo(Table.Status.CREATING);
        assertThat(sink(table, "shop").status()).isEqualTo(TableSink.Status.STARTING);

        settle();

        assertThat(now().status()).isEqualTo(Table.Status.ACTIVE);
        assertThat(sink(now(), "shop").status()).isEqualTo(TableSink.Status.ACTIVE);
    }

    @Test
    void shouldKeepSinksThatAreNotSpecified() {
        declare(sink("shop", "http://shop"));
        settle();
        Table before = now();

        group.apply(new Command.DeclareTable(Machines.definition("orders", true), null, "resource", "id", 2_000));

        assertThat(now().definition()).isNotEqualTo(before.definition());
        assertThat(now().consumers()).isEqualTo(before.consumers());
    }

    @Test
    void shouldWriteNothingWhenNothingChanges() {
        declare(sink("shop", "http://shop"));
        settle();
        long version = group.machine.catalogue().version();

        declare(sink("shop", "http://shop"));

        assertThat(group.machine.catalogue().version()).isEqualTo(version);
    }

    /** The sink's position is stored under the name of its capture. */
    @Test
    void shouldKeepThePositionOfAChangedSink() {
        declare(sink("shop", "http://shop"));
        settle();
        String capture = ConsumerPropagationStep.captureOf(sink(now(), "shop"));
        long version = now().consumers().version();

        declare(sink("shop", "http://other"));

        assertThat(ConsumerPropagationStep.captureOf(sink(now(), "shop"))).isEqualTo(capture);
        assertThat(sink(now(), "shop").sink().endpoint().target().describe()).isEqualTo("http://other");
        assertThat(now().consumers().version()).as("groups need not know").isEqualTo(version);
    }

    @Test
    void shouldUpdateGroupsWhenASinkNeedsOtherImages() {
        declare(sink("shop", "http://shop"));
        settle();

        declare(keysOnly("shop"));

        assertThat(now().consumers().areSettled()).isFalse();
        assertThat(now().status()).isEqualTo(Table.Status.ACTIVE);
    }

    @Test
    void shouldStartARecreatedSinkFromScratch() {
        declare(sink("shop", "http://shop"), sink("audit", "http://audit"));
        settle();
        String capture = ConsumerPropagationStep.captureOf(sink(now(), "shop"));

        declare(sink("audit", "http://audit"));
        assertThat(now().consumers().sinks().all())
                .extracting(TableSink::status)
                .containsExactlyInAnyOrder(TableSink.Status.ACTIVE, TableSink.Status.STOPPING);
        declare(sink("audit", "http://audit"), sink("shop", "http://shop"));
        settle();

        assertThat(now().consumers().sinks().all()).hasSize(2);
        assertThat(ConsumerPropagationStep.captureOf(sink(now(), "shop"))).isNotEqualTo(capture);
    }

    @Test
    void shouldRemoveASinkOnceAllGroupsAreUpdated() {
        declare(sink("shop", "http://shop"));
        settle();

        declare();
        assertThat(now().consumers().sinks().wanted()).isEmpty();
        settle();

        assertThat(now().consumers().sinks().all()).isEmpty();
    }

    @Test
    void shouldKeepThePositionsOfRenamedSinks() {
        group.apply(new Command.RaiseVersion(PoolVersion.NEWEST));
        declare(sink("shop", "http://shop"), keysOnly("keys"), sink("audit", "http://audit"));
        settle();
        List<String> captures = capturesOf("shop", "keys", "audit");

        declare(keysOnly("ids"), sink("store", "http://shop"), sink("ledger", "http://ledger"));

        assertThat(capturesOf("store", "ids")).isEqualTo(captures.subList(0, 2));
        assertThat(capturesOf("ledger")).as("another destination").doesNotContainAnyElementsOf(captures);
    }

    @Test
    void shouldUpdateGroupsWhenARenamedSinkNeedsOtherImages() {
        group.apply(new Command.RaiseVersion(PoolVersion.NEWEST));
        declare(sink("shop", "http://shop"));
        settle();
        List<String> captures = capturesOf("shop");
        long version = now().consumers().version();

        declare(keysOnly("keys"));

        assertThat(capturesOf("keys")).isEqualTo(captures);
        assertThat(now().consumers().version()).isGreaterThan(version);
    }

    /** Members of the previous release apply the same entry, and must reach the same state. */
    @Test
    void shouldReplaceARenamedSinkUntilThePoolIsUpgraded() {
        group.apply(new Command.RaiseVersion(PoolVersion.PREVIOUS));
        declare(sink("shop", "http://shop"));
        settle();
        List<String> captures = capturesOf("shop");

        declare(sink("store", "http://shop"));

        assertThat(capturesOf("store")).isNotEqualTo(captures);
    }

    private List<String> capturesOf(String... names) {
        return Stream.of(names)
                .map(name -> ConsumerPropagationStep.captureOf(sink(now(), name)))
                .toList();
    }

    private static StreamSink keysOnly(String name) {
        return new StreamSink(
                name,
                new StreamSink.Endpoint("http://shop", 10, null),
                100,
                new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), ViewType.KEYS_ONLY, false),
                new StreamSink.RetryPolicy(-1, -1));
    }

    private Table declare(StreamSink... sinks) {
        Reply reply = group.apply(new Command.DeclareTable(
                Machines.definition("orders", false), List.of(sinks), "resource", "id", 1_000));
        return ((Reply.TableIs) reply).table();
    }

    private void settle() {
        group.apply(
                new Command.SettleConsumers(now().number(), now().consumers().version()));
        assertThat(now().consumers().areSettled()).isTrue();
    }

    private Table now() {
        return group.machine.catalogue().get("orders");
    }

    private static TableSink sink(Table table, String name) {
        return table.consumers().sinks().wanted().stream()
                .filter(sink -> sink.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static StreamSink sink(String name, String url) {
        return new StreamSink(
                name,
                new StreamSink.Endpoint(url, 10, null),
                100,
                new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), ViewType.NEW_AND_OLD_IMAGES, false),
                new StreamSink.RetryPolicy(-1, -1));
    }
}
