package dev.tepui.storage.group.statemachine.item;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TableAccessTransitionTest {
    private static final Command PUT = Machines.put(Machines.key(1, 0, 7), Machines.item(10));

    private final Machines group = new Machines(new GroupStateMachine(new Shard(0, 0, 0xFFFF), new MemoryStore()));

    @Test
    void shouldRejectADelayedCopyOfARejectedWriteAfterAnUndo() {
        Request write = new Request(UUID.randomUUID(), 0, 1, null, PUT);
        setAccess(1, false);
        assertThat(group.apply(write)).isEqualTo(new Reply.NoSuchTable());

        setAccess(2, true);

        assertThat(group.apply(write)).isEqualTo(new Reply.NoSuchTable());
        assertThat(group.apply(PUT)).isEqualTo(Machines.created(10));
    }

    @Test
    void shouldIgnoreADelayedSealOrOpening() {
        setAccess(2, true);
        setAccess(1, false);
        assertThat(group.apply(PUT)).isEqualTo(Machines.created(10));

        setAccess(3, false);
        setAccess(2, true);
        assertThat(group.apply(PUT)).isEqualTo(new Reply.NoSuchTable());
    }

    private void setAccess(long version, boolean isOpen) {
        group.apply(new Command.CaptureTable(1, version, List.of(), null));
        group.apply(new Command.SetTableAccess(1, 1, version, isOpen));
    }
}
