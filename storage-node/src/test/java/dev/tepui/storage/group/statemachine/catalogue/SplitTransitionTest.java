package dev.tepui.storage.group.statemachine.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.Options;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the catalogue of a pool with three groups while the second group is split. */
class SplitTransitionTest {
    private static final Command BEGIN = new Command.BeginSplit(1, 0x8000);
    private static final GroupLayout.Split DONE = new GroupLayout.Split(1, 3, 0x8000, 70, 5_000);

    private final Machines catalogue = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));

    @BeforeEach
    void place() {
        catalogue.apply(new Command.PlacePool(MemberList.parse("a/a0,a/a1", 8010), 2, 3));
    }

    private Placement placement() {
        return catalogue.machine.catalogue().placement();
    }

    private Table declare(String name) {
        Command declare = new Command.DeclareTable(Machines.definition(name, false), null, null, "id-" + name, 1);
        return ((Reply.TableIs) catalogue.apply(declare)).table();
    }

    private static Kind rejection(Reply reply) {
        return ((Reply.Rejected) reply).kind();
    }

    @Test
    void shouldRecordAFinishedSplit() {
        declare("t");
        assertThat(catalogue.apply(new Command.FinishSplit(DONE))).isInstanceOf(Reply.Rejected.class);

        assertThat(catalogue.apply(BEGIN)).isEqualTo(new Reply.Done());
        assertThat(placement().planned()).isEqualTo(new Placement.PlannedSplit(1, 0x8000));
        assertThat(catalogue.apply(BEGIN)).isEqualTo(new Reply.Done());
        assertThat(rejection(catalogue.apply(new Command.BeginSplit(0, 9)))).isEqualTo(Kind.RESOURCE_IN_USE);

        assertThat(catalogue.apply(new Command.FinishSplit(DONE))).isEqualTo(new Reply.Done());
        assertThat(catalogue.apply(new Command.FinishSplit(DONE))).isEqualTo(new Reply.Done());
        assertThat(placement().planned()).isNull();
        assertThat(placement().layout()).isEqualTo(GroupLayout.of(3).with(DONE));
    }

    @Test
    void shouldBeginOnlyWhenNothingIsInProgress() {
        catalogue.apply(new Command.MoveGroup(0, 1));
        assertThat(rejection(catalogue.apply(BEGIN))).isEqualTo(Kind.RESOURCE_IN_USE);
        catalogue.apply(new Command.NoteArrival(0, 1));

        StreamSpecification stream = new StreamSpecification(StreamSpecification.ViewType.KEYS_ONLY);
        Options streamed = Options.NONE.withStream(stream);
        Command declare = new Command.DeclareTable(Machines.definition("s", streamed), null, null, "id", 1);
        Table table = ((Reply.TableIs) catalogue.apply(declare)).table();
        assertThat(rejection(catalogue.apply(BEGIN))).isEqualTo(Kind.RESOURCE_IN_USE);
        catalogue.apply(
                new Command.SettleConsumers(table.number(), table.consumers().version()));
        assertThat(catalogue.apply(BEGIN)).isEqualTo(new Reply.Done());
    }

    @Test
    void shouldRejectTheStepOfADeletionThatHasMissedTheFirstSplit() {
        Table table = declare("t");
        CatalogueCommand drain = new Command.AdvanceDeletion(table.number(), Command.DeletionAction.DRAIN, 1);
        catalogue.apply(BEGIN);
        catalogue.apply(new Command.BeginDeleteTable("t", null));
        CatalogueCommand early = Command.ofAll(placement().layout(), drain);

        catalogue.apply(new Command.FinishSplit(DONE));

        assertThat(rejection(catalogue.apply(early))).isEqualTo(Kind.RESOURCE_IN_USE);
        assertThat(catalogue.apply(Command.ofAll(placement().layout(), drain))).isEqualTo(new Reply.Done());
    }

    @Test
    void shouldRejectReportsThatMayHaveMissedAGroup() {
        Table table = declare("t");
        CatalogueCommand remove = new Command.RemoveTable(table.number());
        catalogue.apply(BEGIN);
        catalogue.apply(new Command.BeginDeleteTable("t", null));

        assertThat(rejection(catalogue.apply(remove))).isEqualTo(Kind.RESOURCE_IN_USE);
        assertThat(rejection(catalogue.apply(new Command.OfAllGroups(3, remove))))
                .isEqualTo(Kind.RESOURCE_IN_USE);
        catalogue.apply(new Command.FinishSplit(DONE));
        assertThat(rejection(catalogue.apply(remove))).isEqualTo(Kind.RESOURCE_IN_USE);
        assertThat(rejection(catalogue.apply(new Command.OfAllGroups(3, remove))))
                .isEqualTo(Kind.RESOURCE_IN_USE);

        assertThat(catalogue.apply(Command.ofAll(placement().layout(), remove))).isEqualTo(new Reply.Done());
        assertThat(catalogue.machine.catalogue().tables()).isEmpty();
    }
}
