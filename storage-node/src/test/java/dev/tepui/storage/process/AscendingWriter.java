package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.WritePacer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes increasing versions of fifty items to the nodes in rotation, and records the acknowledged versions. */
final class AscendingWriter implements Runnable {
    /** By key. */
    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();

    private final List<NodeProcess> nodes;
    private final WritePacer pacer = new WritePacer();
    private final AtomicBoolean stop = new AtomicBoolean();
    private final AtomicInteger errors = new AtomicInteger();

    /** The list positions of the nodes to skip. */
    final Set<Integer> avoided = ConcurrentHashMap.newKeySet();

    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this);

    /** @param nodes the nodes to write to; more may be appended while the writer runs */
    AscendingWriter(List<NodeProcess> nodes) {
        this.nodes = nodes;
    }

    AscendingWriter start() {
        thread.start();
        return this;
    }

    void stop() throws InterruptedException {
        stop.set(true);
        thread.join();
        System.out.printf("%d keys, last version %d, %d errors%n", acknowledged.size(), last(), errors());
    }

    @Override
    public void run() {
        int size = nodes.size();
        for (int version = 1; !stop.get(); version++) {
            pacer.awaitTurn();
            String key = "k" + version % 50;
            int to = version % size;
            if (avoided.contains(to)) {
                to = (to + 1) % size;
            }
            try {
                JsonObject response =
                        nodes.get(to).api("PutItem", NodeProcessTest.put(PoolOfProcesses.TABLE, key, "" + version));
                if (response.getInteger("status") == 200) {
                    acknowledged.put(key, version);
                } else {
                    errors.incrementAndGet();
                }
            } catch (IOException unreachable) {
                errors.incrementAndGet();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** The highest version that was acknowledged. */
    int last() {
        return acknowledged.values().stream().mapToInt(version -> version).max().orElse(0);
    }

    /** Waits until the acknowledged version has risen by at least the given number. */
    void awaitMore(int writes) {
        int enough = last() + writes;
        pacer.awaitAtFullSpeed(() -> last() >= enough);
    }

    int errors() {
        return errors.get();
    }

    /** The single writer writes in ascending order, so no item may be older than its acknowledged version. */
    void check(NodeProcess node, boolean consistent) throws Exception {
        for (Map.Entry<String, Integer> entry : acknowledged.entrySet()) {
            JsonObject response =
                    node.api("GetItem", NodeProcessTest.get(PoolOfProcesses.TABLE, entry.getKey(), consistent));
            String value = NodeProcessTest.value(response);
            assertThat(value).as("%s %s", entry, response).isNotNull();
            assertThat(Integer.parseInt(value)).as(entry.toString()).isGreaterThanOrEqualTo(entry.getValue());
        }
    }
}
