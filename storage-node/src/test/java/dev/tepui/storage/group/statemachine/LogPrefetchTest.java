package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.StateMachine.Arrival;
import dev.tepui.storage.group.consensus.StateMachine.Entry;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.LargeItemPermits;
import dev.tepui.storage.group.store.Prefetcher;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.testing.IntegrationTest;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class LogPrefetchTest {
    private static final int TABLE = 7;
    private static final int BATCH = 20;

    private final Store data = new MemoryStore();
    private final Set<Bytes> cache = new HashSet<>();
    private long nanos;
    private long diskNanos = 1_000_000;
    private long cpuWaitNanos;
    private long cpuWaitPerPrefetchNanos;
    private int prefetches;
    private int missesWhileApplying;
    private long lastIndex;
    private Executor threads = Runnable::run;

    /** The first read of each item takes the disk's time. */
    private final Store store = (Store) Proxy.newProxyInstance(
            Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                boolean isGet = method.getName().equals("get");
                boolean isLoad = method.getName().equals("load");
                prefetches += isLoad ? 1 : 0;
                cpuWaitNanos += isLoad ? cpuWaitPerPrefetchNanos : 0;
                if ((isGet || isLoad) && arguments[0] == Family.ITEMS && cache.add(new Bytes((byte[]) arguments[1]))) {
                    nanos += diskNanos;
                    missesWhileApplying += isGet ? 1 : 0;
                }
                return method.invoke(data, arguments);
            });

    private final GroupStateMachine machine = new GroupStateMachine(
            new Shard(0, 0, 0xFFFF),
            store,
            new VectorMemory(0),
            new LargeItemPermits(0),
            new Prefetcher(task -> threads.execute(task), new Prefetcher.Clock() {
                @Override
                public long nowNanos() {
                    return nanos + cpuWaitNanos;
                }

                @Override
                public long cpuWaitNanos() {
                    return cpuWaitNanos;
                }
            }));

    @BeforeEach
    void detectTheSlowDisk() {
        machine.applyAll(puts(TABLE, BATCH));
        missesWhileApplying = 0;
    }

    private static Command put(int table, int number, int length) {
        return Machines.put(Machines.key(table, number, 1), Machines.item(length), true);
    }

    private Entry entry(Command command) {
        lastIndex++;
        return new Entry(
                lastIndex, 1, CommandCodec.encode(new Request(new UUID(1, lastIndex), lastIndex, 1, null, command)));
    }

    private List<Entry> puts(int table, int count) {
        return Stream.generate(() -> entry(put(table, (int) lastIndex, 1)))
                .limit(count)
                .toList();
    }

    private List<Entry> receive(List<Entry> entries) {
        machine.arrived(new Arrival(
                1,
                entries.getFirst().index() - 1,
                entries.stream().map(Entry::command).toList(),
                0));
        return entries;
    }

    private void assertPrefetchedOnce(int items) {
        assertThat(prefetches).isEqualTo(items);
        assertThat(missesWhileApplying).isZero();
    }

    @Test
    void shouldPrefetchOnAFollowerWhenEntriesArrive() {
        List<Entry> first = receive(puts(TABLE, BATCH));
        List<Entry> second = receive(puts(TABLE, BATCH));
        assertThat(prefetches).isEqualTo(2 * BATCH);

        machine.applyAll(first);
        machine.applyAll(second);

        assertPrefetchedOnce(2 * BATCH);
    }

    @Test
    void shouldPrefetchEveryItemOfALeadersProposal() {
        machine.lead(1);
        Command batch = new Command.WriteItems(
                List.of((Command.OfItem) put(TABLE, 100, 1), (Command.OfItem) put(TABLE, 101, 1)));

        machine.prefetch(batch);
        machine.applyAll(List.of(entry(batch)));

        assertPrefetchedOnce(2);
    }

    @Test
    void shouldPrefetchOnlyTheNextBatchWhileCatchingUp() {
        List<Entry> backlog = receive(puts(TABLE, 2 * LogPrefetch.AHEAD_ENTRIES_MAX));

        machine.applyAll(backlog.subList(0, BATCH));

        assertPrefetchedOnce(BATCH);
    }

    @Test
    void shouldNotPrefetchTablesWhoseReadsAreFast() {
        diskNanos = 20_000;

        machine.applyAll(receive(puts(TABLE + 1, BATCH)));
        machine.applyAll(receive(puts(TABLE + 1, BATCH)));
        assertThat(prefetches).isZero();

        machine.applyAll(receive(puts(TABLE, BATCH)));
        assertThat(prefetches).isBetween(1, BATCH / 2);
    }

    @Test
    void shouldStopWhenItsThreadsWaitOnlyForACpu() {
        cpuWaitPerPrefetchNanos = 3_000_000;
        machine.applyAll(receive(puts(TABLE, 300)));
        assertPrefetchedOnce(300);

        diskNanos = 20_000;
        machine.applyAll(receive(puts(TABLE, 300)));
        prefetches = 0;
        machine.applyAll(receive(puts(TABLE, BATCH)));

        assertThat(prefetches).isZero();
    }

    @Test
    void shouldSeeAWriteThatFollowsThePrefetch() {
        List<Entry> entries = receive(List.of(entry(put(TABLE, 100, 3)), entry(put(TABLE, 100, 5))));

        assertThat(entries)
                .map(entry ->
                        CommandCodec.decodeReply(machine.apply(List.of(entry)).getFirst()))
                .containsExactly(Machines.created(3), Machines.replaced(3, 5));
        assertPrefetchedOnce(2);
    }

    @Test
    void shouldNotReadAPrefetchedItemAgain() {
        List<Entry> entries = receive(puts(TABLE, 1));
        cache.clear();

        machine.applyAll(entries);

        assertPrefetchedOnce(1);
    }

    @Test
    void shouldDiscardWhatWasPrefetchedBeforeASnapshot(@TempDir Path directory) {
        GroupStateMachine leader = new GroupStateMachine(new Shard(0, 0, 0xFFFF), new MemoryStore());
        leader.applyAll(receive(List.of(entry(put(TABLE, 100, 3)))));
        WholeExport.write(leader, directory);

        machine.importFrom(directory);

        assertThat(machine.apply(List.of(entry(put(TABLE, 100, 5)))))
                .map(CommandCodec::decodeReply)
                .containsExactly(Machines.replaced(3, 5));
    }

    @Test
    void shouldReadWhileApplyingIfTheQueueIsFull() {
        threads = task -> {
            throw new RejectedExecutionException();
        };

        machine.applyAll(receive(puts(TABLE, BATCH)));

        assertThat(missesWhileApplying).isEqualTo(BATCH);
    }
}
