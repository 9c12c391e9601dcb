package dev.tepui.storage.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The contract for a store whose fake can also reject overwrites and deletions, with the responses of its vendor. */
public abstract class LockedStoreContract extends ObjectStoreContract {
    /** From now on, the fake rejects overwrites and deletions. */
    protected abstract void lock();

    /** The fake executes the next write, and responds with a transient error. */
    protected abstract void loseNextResponse();

    @Test
    void shouldKeepALockedObject() throws IOException {
        ObjectStore store = stores().ofPool();
        lock();

        assertThat(store.tryPut("a", text("first"))).isTrue();

        assertThat(store.tryPut("a", text("second"))).isFalse();
        assertThat(store.tryDelete("a")).isFalse();
        assertThat(store.tryDelete("absent")).isTrue();
        assertThat(store.tryDeleteAll(List.of("absent", "a"))).isFalse();
        assertFailure(Kind.LOCKED, "retention policy", () -> store.put("a", text("second")));
        assertThat(read(store, "a")).isEqualTo(text("first"));
    }

    @Test
    void shouldWriteToALockedBucketDespiteALostResponse() throws IOException {
        lock();
        loseNextResponse();

        stores().ofPool().putOnce("a", text("first"));

        assertThat(read(stores().ofPool(), "a")).isEqualTo(text("first"));
    }

    @Test
    void shouldPassTheHealthCheckOfEveryProcessInALockedBucket() {
        lock();
        for (int process = 0; process < 2; process++) {
            ObjectStoreProbe probe = new ObjectStoreProbe(stores().ofPool(), "default-a-0", () -> null);

            probe.poll();

            assertThat(probe.state().failure()).isNull();
        }
    }

    @Test
    void shouldNotListFolderMarkers() {
        stores().ofPool().put("catalogues/", new byte[0]);
        stores().ofPool().put("catalogues/pool", new byte[0]);

        assertThat(names(stores().ofPool(), "")).containsExactly("catalogues/pool");
    }
}
