package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateMachine.Entry;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Measures how long a split, with and without preparation, blocks a group's state machine after three kinds of writes:
 * client writes, which are kept for deduplication; node writes, which are kept for a shorter time; and writes to a
 * table with local secondary indexes, each with its own partition key. Arguments: {@code <writes,writes,…>}, by default
 * {@code 200000,1000000}.
 */
public final class GroupSplitterBenchmark {
    private static final IndexedTable INDEXED = new IndexedTable(3, 1 << 20);

    private enum Writer {
        CLIENTS,
        NODES,
        INDEXED_TABLE
    }

    private GroupSplitterBenchmark() {}

    public static void main(String[] args) throws IOException {
        System.out.println("writer | writes | preparing steps | mean step ms | split ms");
        for (String writes : (args.length > 0 ? args[0] : "200000,1000000").split(",")) {
            for (Writer writer : Writer.values()) {
                measure(writer, Integer.parseInt(writes), false);
                measure(writer, Integer.parseInt(writes), true);
            }
        }
    }

    private static void measure(Writer writer, int writes, boolean isPrepared) throws IOException {
        Path directory = Files.createTempDirectory("division");
        try (RocksStore store = RocksStore.open(directory, StoreLimits.ONE_GIBIBYTE_POD)) {
            GroupStateMachine machine = new GroupStateMachine(new Shard(0, 0, 0xFFFF), store);
            SplittableRandom random = new SplittableRandom(1);
            List<Entry> batch = new ArrayList<>();
            for (int index = 1; index <= writes; index++) {
                batch.add(entry(
                        index,
                        writer == Writer.CLIENTS ? new Attempt(id(random), 0) : null,
                        command(writer, index, random)));
                if (batch.size() == 500 || index == writes) {
                    machine.applyAll(batch);
                    batch.clear();
                }
            }
            store.flush();
            LongSummaryStatistics steps = new LongSummaryStatistics();
            Reply reply = null;
            while (isPrepared && !(reply instanceof Reply.Done)) {
                long begin = System.nanoTime();
                reply = new Machines(machine).apply(new Command.PrepareSplit(1, 0x8000));
                steps.accept(System.nanoTime() - begin);
            }
            long begin = System.nanoTime();
            new Machines(machine).apply(new Command.SplitGroup(1, 0x8000, List.of("a", "b", "c")));
            System.out.printf(
                    "%s | %d | %d | %.1f | %.1f%n",
                    writer, writes, steps.getCount(), steps.getAverage() / 1e6, (System.nanoTime() - begin) / 1e6);
        }
        DirectoryTrees.delete(directory);
    }

    private static UUID id(SplittableRandom random) {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private static Entry entry(long index, Attempt attempt, Command command) {
        Request request = new Request(new UUID(7, index), index - 1, index, attempt, command);
        return new Entry(index, 1, CommandCodec.encode(request));
    }

    private static Command command(Writer writer, int index, SplittableRandom random) {
        if (writer == Writer.INDEXED_TABLE) {
            Map<String, AttributeValue> item =
                    Map.of("pk", new AttributeValue.S("p" + index), "sk", new AttributeValue.S("k"));
            ItemWrite write = new ItemWrite(INDEXED.key(item), null, ItemWrite.Returns.NOTHING, INDEXED.indexes());
            return new Command.PutItem(write, IndexedTable.encoded(item));
        }
        byte[] key = new byte[12];
        random.nextBytes(key);
        Bytes item = Machines.item(100);
        return new Command.PutItem(
                new ItemWrite(
                        new ItemKey(1, random.nextInt(0x10000), new Bytes(key)), null, ItemWrite.Returns.NOTHING, null),
                item);
    }
}
