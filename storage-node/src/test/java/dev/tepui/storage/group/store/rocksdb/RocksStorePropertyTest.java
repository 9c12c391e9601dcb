package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.testing.IntegrationTest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs random writes, reads, flushes, restarts and crashes on the RocksDB store and on the in-memory reference, which
 * must always agree. In every second run, the RocksDB store enables encryption at some point and rotates its keys.
 * Reproduce a failure with {@code -Dtest=RocksStorePropertyTest -Dseed=<seed>}.
 */
@Isolated("counts the native handles of the whole process")
@Timeout(120)
@IntegrationTest
class RocksStorePropertyTest {
    private static final int RUNS = RandomCases.of(4);
    private static final int STEPS = 600;

    @TempDir
    Path directory;

    private int generation;
    private RocksStore real;
    private MemoryStore naive;
    private Random random;
    private PoolSecret secret;
    private int newestKey;
    private KeyRing ring;
    private EncryptedFiles encrypted;

    @AfterEach
    void noNativeHandleIsLeft() {
        assertThat(NativeHandles.openCount()).isZero();
    }

    @Test
    void shouldBehaveLikeTheReferenceStore() throws IOException {
        long seed = Seed.of(RocksStorePropertyTest.class);
        for (int run = 0; run < RUNS; run++) {
            run(seed + run);
        }
    }

    private void run(long seed) throws IOException {
        random = new Random(seed);
        naive = new MemoryStore();
        newestKey = 1;
        secret = new PoolSecret(directory.resolve("secret-" + generation)).with(newestKey);
        ring = null;
        open(false);
        try {
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            compareAll(real, naive);
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        } finally {
            real.close();
            generation++;
        }
    }

    private Path directory() {
        return directory.resolve("store-" + generation);
    }

    private void open(boolean encrypts) {
        Path keys = directory().resolve("keys");
        ring = encrypts ? KeyRing.open(keys, secret.directory()).orElseThrow() : null;
        real = RocksStore.open(directory(), RocksStoreTest.SMALL, ring);
        if (encrypts) {
            encrypted = real.encryptedFiles();
        }
    }

    private void careForKeys() {
        switch (random.nextInt(10)) {
            case 0 -> {
                ring.refresh();
                secret.with(++newestKey);
            }
            case 1 -> {
                ring.refresh();
                for (int old = 1; old < newestKey; old++) {
                    secret.without(old);
                }
            }
            case 2, 3, 4 -> encrypted.destroyUnusedKeys();
            default -> encrypted.encryptMore(random.nextInt(2_000));
        }
        // It may have been flushed.
        real.flush();
        naive.flush();
    }

    private void step() throws IOException {
        if (ring != null && random.nextInt(25) == 0) {
            careForKeys();
        }
        switch (random.nextInt(20)) {
            case 0 -> {
                real.flush();
                naive.flush();
            }
            case 1 -> {
                real.close();
                naive.flush();
                open(ring != null || generation % 2 == 1);
            }
            case 2 -> crash();
            case 3 -> snapshot();
            case 4, 5, 6, 7 -> scan(real, naive);
            case 8, 9 -> {
                byte[] key = key();
                Family family = family();
                assertThat(real.get(family, key)).isEqualTo(naive.get(family, key));
            }
            default -> write();
        }
    }

    /** Simulates a crash by copying the files as they are on disk now. */
    private void crash() throws IOException {
        if (random.nextBoolean()) {
            real.flush();
            naive.flush();
        }
        Path before = directory();
        generation++;
        copy(before, directory());
        real.close();
        open(ring != null);
        naive = naive.crashed();
        compareAll(real, naive);
    }

    private void snapshot() {
        try (Store.Snapshot a = real.snapshot();
                Store.Snapshot b = naive.snapshot()) {
            write();
            compareAll(a, b);
        }
    }

    private void write() {
        WriteBatch batch = new WriteBatch();
        for (int i = random.nextInt(8); i >= 0; i--) {
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> batch.delete(family(), key());
                case 3 -> {
                    byte[] one = key();
                    byte[] other = key();
                    boolean ordered = Arrays.compareUnsigned(one, other) <= 0;
                    batch.deleteRange(family(), ordered ? one : other, ordered ? other : one);
                }
                default -> {
                    byte[] value = new byte[random.nextInt(300)];
                    random.nextBytes(value);
                    if (value.length > 0) {
                        // Like every value that Tepui writes, see DataKey.
                        value[0] &= 0x7F;
                    }
                    batch.put(family(), key(), value);
                }
            }
        }
        real.write(batch);
        naive.write(batch);
    }

    private void scan(ReadView a, ReadView b) {
        byte[] from = key();
        byte[] to = key();
        Family family = family();
        boolean ascending = random.nextBoolean();
        if (Arrays.compareUnsigned(from, to) <= 0) {
            assertThat(entries(a, family, from, to, ascending)).isEqualTo(entries(b, family, from, to, ascending));
        }
    }

    private static void compareAll(ReadView a, ReadView b) {
        byte[] end = new byte[8];
        Arrays.fill(end, (byte) 0xFF);
        for (Family family : Family.values()) {
            assertThat(entries(a, family, new byte[0], end, true))
                    .isEqualTo(entries(b, family, new byte[0], end, true));
        }
    }

    private static List<String> entries(ReadView view, Family family, byte[] from, byte[] to, boolean ascending) {
        List<String> result = new ArrayList<>();
        try (Cursor cursor = view.scan(family, from, to, ascending)) {
            while (cursor.next()) {
                // Skip the key under which the store records its encryption progress.
                if (cursor.key().length > 1 || cursor.key()[0] != 'e') {
                    result.add(HexFormat.of().formatHex(cursor.key()) + "="
                            + HexFormat.of().formatHex(cursor.value()));
                }
            }
        }
        return result;
    }

    private Family family() {
        return Family.values()[random.nextInt(Family.values().length)];
    }

    /**
     * Returns an item key of one of three tables. There are few distinct keys, so that they collide, and all byte
     * values occur, so that the order matters.
     */
    private byte[] key() {
        byte[] key = new byte[5 + random.nextInt(2)];
        key[3] = (byte) (1 + random.nextInt(3));
        for (int i = 4; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(8) * 36);
        }
        return key;
    }

    /** Copies until nothing changed meanwhile: compactions in the background create and remove files. */
    private static void copy(Path from, Path to) throws IOException {
        Map<Path, Long> before;
        do {
            DirectoryTrees.delete(to);
            before = sizes(from);
            for (Path file : before.keySet()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                try {
                    Files.copy(file, target);
                } catch (NoSuchFileException e) {
                    assertThat(sizes(from)).isNotEqualTo(before);
                }
            }
        } while (!before.equals(sizes(from)));
    }

    private static Map<Path, Long> sizes(Path directory) {
        Map<Path, Long> result = new TreeMap<>();
        // Unlike Files.walk, this tolerates files that are deleted concurrently.
        for (File file : Objects.requireNonNull(directory.toFile().listFiles())) {
            if (file.isDirectory()) {
                result.putAll(sizes(file.toPath()));
            } else {
                result.put(file.toPath(), file.length());
            }
        }
        return result;
    }
}
