package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a read fails if it overlaps a snapshot import, because it may have seen parts of two states, or of
 * neither.
 */
@IntegrationTest
class ReadDuringImportTest {
    private static final Shard SHARD = new Shard(1, 0, 100);
    private static final Read READ = new Read.GetItem(Machines.key(1, 7, 1));

    @TempDir
    Path directory;

    private final Store store = new MemoryStore();
    private final GroupStateMachine machine = new GroupStateMachine(SHARD, store);

    @Test
    void shouldFailWhenAnImportOverlapsTheRead() {
        export();
        assertThatThrownBy(() -> machine.respond(READ, during(() -> machine.importFrom(directory))))
                .isInstanceOf(IllegalStateException.class);
        assertThat(machine.respond(READ)).isEqualTo(new ReadReply.ItemIs(Machines.item(3)));
    }

    @Test
    void shouldFailAfterAnInterruptedImport() throws Exception {
        export();
        try (var files = Files.list(directory)) {
            for (Path file : files.filter(f -> !f.endsWith("manifest")).toList()) {
                Files.delete(file);
            }
        }
        assertThatThrownBy(() -> machine.importFrom(directory)).isInstanceOf(RuntimeException.class);
        assertThat(machine.hasCompleteState()).isFalse();
        assertThatThrownBy(() -> machine.respond(READ)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> new GroupStateMachine(SHARD, store).respond(READ))
                .isInstanceOf(IllegalStateException.class);
    }

    private void export() {
        Machines source = new Machines(new GroupStateMachine(SHARD, new MemoryStore()));
        source.apply(Machines.put(Machines.key(1, 7, 1), Machines.item(3)));
        WholeExport.write(source.machine, directory);
    }

    /** Returns a view of the store that runs {@code event} after the first key is read. */
    private ReadView during(Runnable event) {
        return new ReadView() {
            private boolean happened;

            @Override
            public byte[] get(Family family, byte[] key) {
                byte[] value = store.get(family, key);
                if (!happened) {
                    happened = true;
                    event.run();
                }
                return value;
            }

            @Override
            public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
                return store.scan(family, from, to, ascending);
            }
        };
    }
}
