package dev.tepui.storage.objectstore.memory;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** An in-memory object store with fault injection. Names must be ASCII. Thread-safe. */
public final class MemoryObjectStore implements ObjectStore {
    private final ConcurrentNavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private volatile ObjectStoreException failure;
    private volatile Predicate<String> locked = name -> false;

    /** From now on objects can be neither overwritten nor deleted, as under a bucket's retention policy. */
    public void lock() {
        lock(name -> true);
    }

    /** Replaces the choice of locked objects, as when the locks of the older ones expire. */
    public void lock(Predicate<String> names) {
        locked = names;
    }

    /** Makes every later call fail; null clears the fault. */
    public void failWith(ObjectStoreException failureOrNull) {
        failure = failureOrNull;
    }

    /** The names of all objects, in order. */
    public List<String> names() {
        return List.copyOf(objects.keySet());
    }

    @Override
    public void put(String name, byte[] content) {
        check();
        checkLock(name);
        objects.put(name, content.clone());
    }

    @Override
    public InputStream get(String name) {
        check();
        byte[] content = objects.get(name);
        if (content == null) {
            throw new ObjectStoreException(ObjectStoreException.Kind.NO_SUCH_OBJECT, "no object " + name, null);
        }
        return new ByteArrayInputStream(content);
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        check();
        for (var entry : objects.tailMap(prefix).entrySet()) {
            if (!entry.getKey().startsWith(prefix)
                    || !visitor.test(new Entry(
                            entry.getKey(),
                            entry.getValue().length,
                            Integer.toHexString(Arrays.hashCode(entry.getValue()))))) {
                return;
            }
        }
    }

    @Override
    public void delete(String name) {
        check();
        checkLock(name);
        objects.remove(name);
    }

    private void checkLock(String name) {
        if (locked.test(name) && objects.containsKey(name)) {
            throw new ObjectStoreException(ObjectStoreException.Kind.LOCKED, "object " + name + " is locked", null);
        }
    }

    private void check() {
        if (failure != null) {
            throw failure;
        }
    }
}
