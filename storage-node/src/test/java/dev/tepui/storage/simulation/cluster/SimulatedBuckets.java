package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.memory.LockedStore;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An object store that can be slow and can fail. A failed write may have taken effect. */
public final class SimulatedBuckets {
    private final EventLoop loop;
    private final Map<String, MemoryObjectStore> buckets = new TreeMap<>();
    private final Disturbance disturbance;
    private final List<String> rejectedNameParts = new ArrayList<>();

    private boolean isLocked;

    SimulatedBuckets(EventLoop loop) {
        this.loop = loop;
        disturbance = new Disturbance(
                loop,
                () -> new ObjectStoreException(
                        ObjectStoreException.Kind.UNAVAILABLE, "the connection was reset", null));
    }

    public Disturbance disturbance() {
        return disturbance;
    }

    /** From now on, members use every bucket as a {@link LockedStore}. */
    public void lock() {
        isLocked = true;
    }

    /** Fails all writes to the archives of a table. Returns what ends that. */
    public Runnable rejectArchivesOf(String tableId) {
        String part = "/tables/" + tableId + "/";
        rejectedNameParts.add(part);
        return () -> rejectedNameParts.remove(part);
    }

    /** Returns a bucket without delays and failures. The bucket of a pool has the name of its region. */
    public MemoryObjectStore bucket(String name) {
        return buckets.computeIfAbsent(name, absent -> new MemoryObjectStore());
    }

    ObjectStores connect(String region) {
        return new ObjectStores() {
            @Override
            public ObjectStore ofPool() {
                return bucket(region);
            }

            @Override
            public ObjectStore bucket(String name) {
                return new Remote(SimulatedBuckets.this.bucket(name));
            }
        };
    }

    /** Returns the segments of an object's name that are plain words. */
    private static List<String> kindOf(String name) {
        return Stream.of(name.split("/"))
                .filter(segment -> segment.chars().allMatch(Character::isLetter))
                .toList();
    }

    private final class Remote implements ObjectStore {
        private final ObjectStore bucket;

        Remote(ObjectStore bucket) {
            this.bucket = bucket;
        }

        private ObjectStore writable() {
            return isLocked ? new LockedStore(bucket) : bucket;
        }

        @Override
        public void put(String name, byte[] content) {
            loop.faultPoints().pass("put " + kindOf(name));
            disturbance.travel();
            if (rejectedNameParts.stream().anyMatch(name::contains)) {
                throw new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "the request timed out", null);
            }
            writable().put(name, content);
            try {
                disturbance.travel();
            } catch (ObjectStoreException lost) {
                loop.reach(Situation.OBJECT_WRITTEN_DESPITE_FAILURE);
                throw lost;
            }
        }

        @Override
        public InputStream get(String name) {
            return disturbance.call(() -> bucket.get(name));
        }

        @Override
        public void list(String prefix, Predicate<Entry> visitor) {
            List<Entry> page = new ArrayList<>();
            disturbance.travel();
            bucket.list(prefix, page::add);
            disturbance.travel();
            for (Entry entry : page) {
                if (!visitor.test(entry)) {
                    return;
                }
            }
        }

        @Override
        public void delete(String name) {
            loop.faultPoints().pass("delete " + kindOf(name));
            disturbance.travel();
            writable().delete(name);
            disturbance.travel();
        }
    }
}
