package dev.tepui.storage.objectstore;

import java.io.ByteArrayInputStream;
import java.io.InputStream;

/** A view of small objects that cannot be changed. It must implement {@link #read}. */
public interface ReadOnlyStore extends ObjectStore {
    @Override
    byte[] read(String name);

    @Override
    default InputStream get(String name) {
        return new ByteArrayInputStream(read(name));
    }

    @Override
    default void put(String name, byte[] content) {
        throw new UnsupportedOperationException("cannot write " + name + " to a read-only store");
    }

    @Override
    default void delete(String name) {
        throw new UnsupportedOperationException("cannot delete " + name + " from a read-only store");
    }
}
