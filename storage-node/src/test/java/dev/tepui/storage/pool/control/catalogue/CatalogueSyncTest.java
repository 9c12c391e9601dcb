package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.simulation.MemoryTables;
import dev.tepui.storage.simulation.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class CatalogueSyncTest implements Messenger {
    private static final List<Member> MEMBERS =
            MemberList.parse("a/pool-a-0,b/pool-b-0,c/pool-c-0", 8010).members();

    private final Map<String, MessageDispatcher> dispatchers = new HashMap<>();
    private final VirtualTime time = new VirtualTime();
    private long appliedIndex = 6;

    @Test
    void shouldWaitForALaggingMemberButNotForOneOfAnEarlierRelease() {
        Tables lagging = new ReplicatedTables(
                null,
                () -> CompletableFuture.completedFuture(7L),
                new ReplicatedTables.Follower(new MemoryTables()::current, () -> appliedIndex),
                time,
                null);
        MEMBERS.forEach(member -> dispatchers.put(member.address(), new MessageDispatcher()));
        new CatalogueSync(lagging, () -> MEMBERS, MEMBERS.get(1), this)
                .registerHandlers(dispatchers.get(MEMBERS.get(1).address()));

        CompletionStage<Void> synced =
                new CatalogueSync(new MemoryTables(), () -> MEMBERS, MEMBERS.getFirst(), this).awaitOthers();

        time.pass(100);
        assertThat(synced).isNotDone();
        appliedIndex = 7;
        time.pass(100);
        assertThat(synced).isCompleted();
    }

    @Override
    public void handle(Handler handler) {
        throw new UnsupportedOperationException("each member has its own dispatcher");
    }

    @Override
    public CompletionStage<byte[]> send(String address, byte[] request, Duration timeout) {
        return dispatchers.get(address).handle(request);
    }
}
