package dev.tepui.storage.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.objectstore.ObjectStoreProbe.State;
import dev.tepui.storage.objectstore.directory.DirectoryStores;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ObjectStoreProbeTest {
    @TempDir
    private Path directory;

    @Test
    void shouldReportTheFailureUntilTheStoreIsReachable() throws IOException {
        Path volume = directory.resolve("volume");
        ObjectStore store = new DirectoryStores(volume, "backups").ofPool();
        ObjectStoreProbe check = new ObjectStoreProbe(store, "default-a-0", () -> null);
        check.poll();
        assertThat(check.state()).isEqualTo(new State(true, "object store: there is no directory " + volume, null));

        Files.createDirectory(volume);
        check.poll();
        assertThat(check.state()).isEqualTo(new State(true, null, null));
        store.list("", left -> {
            throw new AssertionError(left.name() + " is left behind");
        });
    }

    @Test
    void shouldReportOnlyTheOutagesOfALockedBucket() {
        MemoryObjectStore store = new MemoryObjectStore();
        store.lock();
        ObjectStoreProbe check = new ObjectStoreProbe(store, "default-a-0", () -> null);
        check.poll();
        assertThat(check.state().failure()).isNull();

        store.failWith(new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "timed out", null));
        check.poll();
        assertThat(check.state().failure()).isEqualTo("timed out");

        store.failWith(null);
        check.poll();
        assertThat(check.state().failure()).isNull();
        assertThat(store.names()).hasSize(1);
    }

    @Test
    void shouldReportThatNoStoreIsConfigured() {
        ObjectStoreProbe check = new ObjectStoreProbe(ObjectStores.none().ofPool(), "default-a-0", () -> null);
        assertThat(check.state()).isEqualTo(new State(false, null, null));
    }
}
