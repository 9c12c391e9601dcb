package dev.tepui.storage.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.objectstore.ObjectStore.Entry;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for every object store implementation. Each test has its own stores, or at least an empty
 * {@code ofPool()}.
 */
public abstract class ObjectStoreContract {
    /** The stores of the running test. */
    protected abstract ObjectStores stores();

    @Test
    void shouldReturnTheLastStoredContent() throws IOException {
        ObjectStore store = stores().ofPool();
        byte[] large = new byte[3 << 20];
        new Random(1).nextBytes(large);

        store.put("a/b/first", text("one"));
        store.put("a/b/first", large);
        store.put("a/empty", new byte[0]);

        assertThat(read(store, "a/b/first")).isEqualTo(large);
        assertThat(read(store, "a/empty")).isEmpty();
        assertThat(names(store, "")).containsExactly("a/b/first", "a/empty");
        try (InputStream half = store.get("a/b/first")) {
            assertThat(half.read()).isEqualTo(large[0] & 0xFF);
        }
    }

    @Test
    void shouldListByPrefixInByteOrder() {
        ObjectStore store = stores().ofPool();
        List<String> stored = List.of("a/b/c", "a/b0", "a/c", "a0b", "a1", "b", "ä");
        stored.reversed().forEach(name -> store.put(name, text(name)));

        assertThat(names(store, "")).isEqualTo(stored);
        assertThat(names(store, "a")).containsExactly("a/b/c", "a/b0", "a/c", "a0b", "a1");
        assertThat(names(store, "a/b")).containsExactly("a/b/c", "a/b0");
        assertThat(names(store, "a/b/")).containsExactly("a/b/c");
        assertThat(names(store, "a/b/c/d")).isEmpty();
        assertThat(names(store, "x")).isEmpty();
        List<Entry> firstTwo = new ArrayList<>();
        store.list("a", entry -> {
            firstTwo.add(entry);
            return firstTwo.size() < 2;
        });
        assertThat(firstTwo)
                .extracting(entry -> entry.name() + " " + entry.bytes())
                .containsExactly("a/b/c 5", "a/b0 4");
        assertThat(firstTwo).extracting(Entry::etag).doesNotHaveDuplicates().allMatch(etag -> etag.matches("[\\w-]+"));
    }

    @Test
    void shouldAcceptArbitraryUserChosenNames() throws IOException {
        ObjectStore bucket = stores().bucket("reports");
        List<String> names = List.of(
                "2026/a b+c%20d&e=f?g#h.json.gz",
                "2026/ü'\"<x>;:@,$!*()[]{}|^~`.csv", "2026/\uD83D\uDE00", "2026/..a", "2026/.hidden");
        for (String name : names) {
            bucket.put(name, text(name));
            assertThat(read(bucket, name)).isEqualTo(text(name));
        }
        assertThat(names(bucket, "2026/")).containsExactlyInAnyOrderElementsOf(names);
        assertThat(names(stores().ofPool(), "")).isEmpty();
        names.forEach(bucket::delete);
        assertThat(names(bucket, "2026/")).isEmpty();
    }

    @Test
    void shouldReportAMissingObject() {
        ObjectStore store = stores().ofPool();
        store.put("a/b", text("x"));
        store.delete("a/b");
        store.delete("a/b");
        store.delete("never/there");

        assertFailure(Kind.NO_SUCH_OBJECT, "a/b", () -> read(store, "a/b"));
        if (!servesDirectories()) {
            assertFailure(Kind.NO_SUCH_OBJECT, "a", () -> read(store, "a"));
        }
    }

    /** Whether the store responds to a request for the name of a folder. Tepui never sends one. */
    protected boolean servesDirectories() {
        return false;
    }

    @Test
    void shouldReportAMissingBucket() {
        ObjectStore missing = stores().bucket("missing");
        assertFailure(Kind.NO_SUCH_BUCKET, "missing", () -> read(missing, "a"));
        assertFailure(Kind.NO_SUCH_BUCKET, "missing", () -> names(missing, ""));
    }

    /** Several members may write the same part of an archive and delete obsolete objects concurrently. */
    @Test
    void shouldKeepObjectsWholeUnderConcurrentWritesAndDeletes() throws IOException {
        ObjectStore store = stores().ofPool();
        CompletableFuture.allOf(IntStream.range(0, 4)
                        .mapToObj(writer -> CompletableFuture.runAsync(
                                () -> IntStream.range(0, 10).forEach(n -> writeAndDelete(store, 10 * writer + n)),
                                Thread.ofPlatform()::start))
                        .toArray(CompletableFuture[]::new))
                .join();

        byte[] last = read(store, "shared/directory/object");
        assertThat(last).hasSize(20_000).containsOnly(last[0]);
        assertThat(names(store, "")).containsExactly("shared/directory/object");
    }

    private static void writeAndDelete(ObjectStore store, int n) {
        byte[] content = new byte[20_000];
        Arrays.fill(content, (byte) n);
        store.put("shared/directory/object", content);
        store.put("shared/other-" + n, text("x"));
        store.delete("shared/other-" + n);
    }

    protected static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    protected static byte[] read(ObjectStore store, String name) throws IOException {
        try (InputStream content = store.get(name)) {
            return content.readAllBytes();
        }
    }

    protected static List<String> names(ObjectStore store, String prefix) {
        List<String> names = new ArrayList<>();
        store.list(prefix, entry -> names.add(entry.name()));
        return names;
    }

    /** Asserts that the action fails with the given kind and that the message names what to check. */
    protected static void assertFailure(Kind kind, String named, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        ObjectStoreException.class,
                        failure -> assertThat(failure.kind())
                                .as(failure.getMessage())
                                .isEqualTo(kind))
                .hasMessageContaining(named);
    }
}
