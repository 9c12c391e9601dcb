package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.WritePacer;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.pool.request.placement.Groups;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sequentially writes items across all hashes, like a client that retries until each write is acknowledged. */
final class PoolWriter extends Thread {
    private final PoolInProcess pool;
    private final WritePacer pacer = new WritePacer();
    private volatile int written;
    private volatile boolean ended;

    PoolWriter(PoolInProcess pool) {
        this.pool = pool;
    }

    @Override
    public void run() {
        while (!ended) {
            pacer.awaitTurn();
            if (write(written)) {
                written++;
            }
        }
    }

    private boolean write(int id) {
        // Like the API, avoid members that are still starting up.
        List<PoolMember> serving = pool.serving();
        if (serving.isEmpty()) {
            return false;
        }
        Groups groups = serving.get(id % serving.size()).groups();
        ItemWrite write = new ItemWrite(key(id), null, new ItemWrite.Returns(false, false, false), null);
        try {
            Reply reply = groups.write(groups.groupOf(key(id).hash()), new Command.PutItem(write, item(id)))
                    .toCompletableFuture()
                    .get(10, TimeUnit.SECONDS);
            return reply instanceof Reply.Written;
        } catch (ExecutionException | TimeoutException unavailable) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static ItemKey key(int id) {
        Bytes key = new Bytes(ByteBuffer.allocate(Integer.BYTES).putInt(id).array());
        return new ItemKey(1, id * 40_503 & 0xFFFF, key);
    }

    private static Bytes item(int id) {
        return new Bytes(ItemCodec.encode(new Item(Map.of("id", new AttributeValue.S("item " + id)))));
    }

    void awaitMore(int count) {
        int before = written;
        pacer.awaitAtFullSpeed(() -> written >= before + count);
    }

    /** Checks that every acknowledged item is readable, also through another member. */
    void check() throws Exception {
        int count = written;
        for (int id = 0; id < count; id++) {
            Groups groups = pool.nodes.get(id % pool.nodes.size()).pool.groups();
            ReadReply reply = groups.read(groups.groupOf(key(id).hash()), new Read.GetItem(key(id)), true)
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
            assertThat(reply).as("item %d", id).isEqualTo(new ReadReply.ItemIs(item(id)));
        }
        for (PoolInProcess.Node node : pool.nodes) {
            assertThat(node.crashes.mistake()).isNull();
        }
    }

    void end() throws InterruptedException {
        ended = true;
        join();
    }
}
