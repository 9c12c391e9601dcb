package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.store.Prefetcher;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.CatchUpTracker;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.simulation.VirtualTime;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LocalGroupsTest {
    private final MemoryStore memory = new MemoryStore();
    private Runnable duringRead = () -> {};

    /** A store that runs an action between a read and its return. */
    private final Store store = (Store) Proxy.newProxyInstance(
            Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                Object result = method.invoke(memory, arguments);
                Runnable then = duringRead;
                duringRead = () -> {};
                then.run();
                return result;
            });

    private final MemberList members = MemberList.parse("a/a0", 1);
    private final LocalGroups groups = new LocalGroups(
            store,
            null,
            new Placements(Placement.initial(members, 1)),
            members.members().getFirst(),
            new VectorMemory(0),
            Prefetcher.NONE,
            System::nanoTime);

    /** Otherwise the reply would miss an item that the group has. */
    @Test
    void shouldNotReplyFromAReplicaDiscardedDuringTheRead() {
        groups.setCatchUpTracker(
                new CatchUpTracker(group -> new CompletableFuture<>(), groups::appliedIndex, new VirtualTime()));
        groups.open(0);
        Read.GetItem read = new Read.GetItem(new ItemKey(1, 0, new Bytes(new byte[] {1})));
        assertThat(groups.read(0, read)).isNotNull();

        duringRead = () -> {
            groups.close(0);
            groups.remove(0);
            groups.open(0);
        };
        assertThatThrownBy(() -> groups.read(0, read)).hasMessageContaining("no longer has a replica of group 0");
    }
}
