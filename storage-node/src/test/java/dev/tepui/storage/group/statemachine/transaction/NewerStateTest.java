package dev.tepui.storage.group.statemachine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.PendingBootstrap;
import dev.tepui.storage.group.statemachine.SnapshotManifest;
import dev.tepui.storage.group.statemachine.item.ItemCollection;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.ExpiryCodec;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that commands, values and snapshots of a newer release are rejected with an error that names the version, and
 * that the state stays unchanged.
 */
@IntegrationTest
class NewerStateTest {
    private static final Shard SHARD = new Shard(1, 0, 100);
    private static final ItemKey KEY = Machines.key(1, 7, 1);
    private static final byte[] NEWER = {77, 0, 0, 0, 0, 0, 0, 0, 0};

    @TempDir
    Path directory;

    private final MemoryStore store = new MemoryStore();

    @Test
    void shouldApplyNothingOfABatchWithANewerCommand() {
        Machines group = new Machines(new GroupStateMachine(SHARD, store));
        group.apply(Machines.put(KEY, Machines.item(3)));
        StateMachine.Position before = group.machine.applied();
        byte[] known = CommandCodec.encode(
                new Request(UUID.randomUUID(), before.index(), 1, null, Machines.put(KEY, Machines.item(4))));
        byte[] newer = CommandCodec.encode(
                new Request(UUID.randomUUID(), before.index(), 1, null, new Command.FinishIndex(1, 2)));
        newer[1 + 16 + 1 + 8] = 77;

        assertThatThrownBy(() -> group.machine.apply(List.of(
                        new StateMachine.Entry(before.index() + 1, 1, known),
                        new StateMachine.Entry(before.index() + 2, 1, newer))))
                .isInstanceOf(EncodingException.class)
                .hasMessage("command of unknown kind 77");

        assertThat(group.machine.applied()).isEqualTo(before);
        assertThat(new GroupStateMachine(SHARD, store).applied()).isEqualTo(before);
        assertThat(group.machine.respond(new Read.GetItem(KEY))).isEqualTo(new ReadReply.ItemIs(Machines.item(3)));
    }

    @Test
    void shouldKeepItsStateWhenANewerSnapshotArrives() throws IOException {
        Machines group = new Machines(new GroupStateMachine(SHARD, store));
        group.apply(Machines.put(KEY, Machines.item(3)));
        StateMachine.Position before = group.machine.applied();
        WholeExport.write(new Machines(new GroupStateMachine(SHARD, new MemoryStore())).machine, directory);
        Path manifest = directory.resolve(SnapshotManifest.FILE);
        byte[] bytes = Files.readAllBytes(manifest);
        bytes[0] = 3;
        Files.write(manifest, bytes);

        assertThatThrownBy(() -> group.machine.importFrom(directory))
                .isInstanceOf(EncodingException.class)
                .hasMessage("snapshot of unknown version 3 in " + directory);

        assertThat(group.machine.hasCompleteState()).isTrue();
        assertThat(group.machine.applied()).isEqualTo(before);
        assertThat(group.machine.respond(new Read.GetItem(KEY))).isEqualTo(new ReadReply.ItemIs(Machines.item(3)));
    }

    /** Each reader either decodes the value directly or reads it from the store. */
    @TestFactory
    Stream<DynamicTest> shouldNameTheVersionOfEveryNewerValue() {
        Map<String, Consumer<byte[]>> readers = new TreeMap<>();
        readers.put("item", ItemCodec::decode);
        readers.put("change", ChangeCodec::decode);
        readers.put("change (captures)", value -> ChangeCodec.getCaptures(new BinaryReader(value)));
        readers.put("TTL state", ExpiryCodec::decode);
        readers.put("table", value -> TableCodec.get(new BinaryReader(value)));
        readers.put("backup", value -> BackupCodec.getBackup(new BinaryReader(value)));
        readers.put("job", value -> BackupCodec.getJob(new BinaryReader(value)));
        readers.put("reply", CommandCodec::decodeReply);
        readers.put("statistics", TableStatistics::decode);
        readers.put("item collection", ItemCollection::decode);
        readers.put("token", TransactionRecords::decodeUsedToken);
        readers.put("prepared part", TransactionRecords::decodePrepared);
        readers.put("commitment", TransactionRecords::decodeCommitment);
        readers.put("applied position", opening(SHARD, Family.META, StoreLayout.applied(SHARD.group())));
        readers.put("hash ownership", opening(SHARD, Family.STATISTICS, StoreLayout.ownership(SHARD.group())));
        readers.put("import", value -> {
            MemoryStore newer = new MemoryStore();
            put(newer, Family.META, StoreLayout.importing(SHARD.group()), value);
            new GroupStateMachine(SHARD, newer).remove();
        });
        readers.put("pending bootstrap", value -> {
            put(store, Family.META, StoreLayout.bootstrap(SHARD.group()), value);
            PendingBootstrap.all(store);
        });
        readers.put("sweep settings", openingTheCatalogue(StoreLayout.sweeps(Replica.CATALOGUE)));
        readers.put("placement", openingTheCatalogue(StoreLayout.placement(Replica.CATALOGUE)));
        readers.put("index sources", value -> {
            GroupStateMachine machine = new GroupStateMachine(SHARD, store);
            put(store, Family.CHANGES, StoreLayout.indexSources(SHARD.group(), 17), value);
            new Machines(machine).apply(new Command.ChangeIndex(17, 4, new Position(300, 2), List.of()));
        });
        return readers.entrySet().stream()
                .map(reader -> DynamicTest.dynamicTest(
                        reader.getKey(),
                        () -> assertThatThrownBy(() -> reader.getValue().accept(NEWER))
                                .isInstanceOf(EncodingException.class)
                                .hasMessage(reader.getKey().replaceFirst(" \\(.*", "") + " of unknown version 77")));
    }

    private Consumer<byte[]> openingTheCatalogue(byte[] key) {
        return opening(Shard.CATALOGUE, Family.CATALOGUE, key);
    }

    private Consumer<byte[]> opening(Shard shard, Family family, byte[] key) {
        return value -> {
            MemoryStore newer = new MemoryStore();
            put(newer, family, key, value);
            assertThat(new GroupStateMachine(shard, newer)).isNotNull();
        };
    }

    private static void put(MemoryStore store, Family family, byte[] key, byte[] value) {
        WriteBatch batch = new WriteBatch();
        batch.put(family, key, value);
        store.write(batch);
    }
}
