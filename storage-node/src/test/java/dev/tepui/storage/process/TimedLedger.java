package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.WritePacer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs writers that record the start and end time of each write, and checks which contents a table may therefore have
 * at a point in time. Each writer repeatedly writes one item, or two items in a transaction. After a write without a
 * response it switches to other items.
 */
final class TimedLedger implements AutoCloseable {
    /**
     * The tolerance for clock differences between the pool and this process, and for late second marks, on a busy
     * machine. Writes this close to a recovery point may count as before or after it.
     */
    static final long UNSURE_MILLIS = 2_000;

    private static final int WRITERS = 4;

    /** A write. One without a response may still take effect. */
    private record Write(String value, long beganAtMillis, long endedAtMillis, boolean responded) {}

    private final List<NodeProcess> nodes;
    private final String table;
    private final int round;
    private final Map<String, List<Write>> writes = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final WritePacer pacer = new WritePacer();
    private volatile boolean stopped;

    /** Writes items that no other round has written. */
    TimedLedger(List<NodeProcess> nodes, String table, int round) {
        this.nodes = nodes;
        this.table = table;
        this.round = round;
        for (int writer = 0; writer < WRITERS; writer++) {
            int id = writer;
            threads.add(Thread.ofVirtual().start(() -> write(id)));
        }
    }

    private void write(int writer) {
        int turn = writer;
        int generation = 0;
        for (int n = 0; !stopped; n++) {
            pacer.awaitTurn();
            // Rotate over several items, so that some are not written for a while.
            String item = writer + "-" + round + "-" + generation + "-" + n % 5;
            String value = "v" + n;
            long began = System.currentTimeMillis();
            boolean responded = put(nodes.get(turn % nodes.size()), writer, item, value);
            Write write = new Write(value, began, System.currentTimeMillis(), responded);
            writes.computeIfAbsent(item, first -> new ArrayList<>()).add(write);
            if (!responded) {
                turn++;
                generation++;
            }
        }
    }

    /** Half of the writers write pairs. */
    private boolean put(NodeProcess node, int writer, String item, String value) {
        try {
            JsonObject response = writer % 2 == 0
                    ? node.api("PutItem", NodeProcessTest.put(table, item, value))
                    : node.api(
                            "TransactWriteItems",
                            new JsonObject()
                                    .put(
                                            "TransactItems",
                                            new JsonArray()
                                                    .add(new JsonObject()
                                                            .put("Put", NodeProcessTest.put(table, item, value)))
                                                    .add(new JsonObject()
                                                            .put(
                                                                    "Put",
                                                                    NodeProcessTest.put(table, twin(item), value)))));
            return response.getInteger("status") == 200;
        } catch (IOException noResponse) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String twin(String item) {
        return "twin of " + item;
    }

    /** Returns the number of writes. */
    int size() {
        return writes.values().stream().mapToInt(List::size).sum();
    }

    /** Waits until the given number of further writes has ended. */
    void awaitMore(int count) {
        int enough = size() + count;
        pacer.awaitAtFullSpeed(() -> size() >= enough);
    }

    /** Stops the writers. */
    @Override
    public void close() {
        stopped = true;
        await().atMost(Duration.ofMinutes(1)).until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    /**
     * Checks a restored table: each item has the last write before the recovery point or one in flight at that time,
     * and has both items of a transaction or neither.
     *
     * @param markedAtMillis the time by which every group had marked the recovery point, within the tolerance
     * @param items values by key
     */
    void check(long atMillis, long markedAtMillis, Map<String, String> items) {
        writes.forEach((item, all) -> {
            int last = -1;
            for (int i = 0; i < all.size(); i++) {
                if (all.get(i).responded() && all.get(i).endedAtMillis() < atMillis - UNSURE_MILLIS) {
                    last = i;
                }
            }
            List<String> possible = new ArrayList<>();
            possible.add(last < 0 ? null : all.get(last).value());
            all.subList(last + 1, all.size()).stream()
                    .filter(write -> write.beganAtMillis() <= markedAtMillis + UNSURE_MILLIS)
                    .map(Write::value)
                    .forEach(possible::add);
            String found = items.get(item);
            assertThat(possible)
                    .as("item %s at %d, written %s", item, atMillis, all)
                    .contains(found);
            if (Integer.parseInt(item.substring(0, item.indexOf('-'))) % 2 != 0) {
                assertThat(items.get(twin(item)))
                        .as("%s at %d", twin(item), atMillis)
                        .isEqualTo(found);
            }
        });
    }
}
