package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.memory.MemoryStore;
import org.junit.jupiter.api.Test;

class ColocatedGroupsTest {
    private static final HashOwnership ALL = new HashOwnership(new Shard(0, 0, 0xFFFF));

    @Test
    void shouldAllowAReplayOnlyWhileTheStoreIsReadable() {
        ReadView unreadable = new ReadView() {
            @Override
            public byte[] get(Family family, byte[] key) {
                throw new StoreException("read error", null);
            }

            @Override
            public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
                throw new StoreException("read error", null);
            }
        };

        assertThat(ColocatedGroups.allowReplay(new MemoryStore(), ALL)).isTrue();
        assertThat(ColocatedGroups.allowReplay(unreadable, ALL)).isFalse();
    }
}
