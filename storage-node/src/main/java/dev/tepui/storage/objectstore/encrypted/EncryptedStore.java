package dev.tepui.storage.objectstore.encrypted;

import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.task.FailureReason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An object store decorator that encrypts each object as a whole: {@code E2 · name of the key's object · the content as
 * dev.tepui.storage.group.encryption.DataKey writes it}. Names are not encrypted. Objects that were written in
 * plaintext are returned unchanged; none of them starts with E2. Objects stay in the object store for years: never
 * change this layout.
 */
final class EncryptedStore implements ObjectStore {
    /** First byte of an encrypted object. */
    static final int MARK = 0xE2;

    private final ObjectStore store;
    private final ObjectKeys keys;

    EncryptedStore(ObjectStore store, ObjectKeys keys) {
        this.store = store;
        this.keys = keys;
    }

    @Override
    public void put(String name, byte[] content) {
        Optional<ObjectKeys.NamedKey> key = key(name);
        store.put(name, key.isEmpty() ? content : seal(name, content, key.get()));
    }

    private Optional<ObjectKeys.NamedKey> key(String name) {
        try {
            return keys.forWriting();
        } catch (StoreException full) {
            // A member's first key is also written to its local disk.
            throw new ObjectStoreException(Kind.UNAVAILABLE, "cannot write " + name + ": " + full.getMessage(), full);
        }
    }

    private static byte[] seal(String name, byte[] content, ObjectKeys.NamedKey key) {
        byte[] sealed = key.key().seal(associatedData(name), content);
        return new BinaryWriter(sealed.length + 128)
                .putByte(MARK)
                .putString(key.name())
                .putRaw(sealed)
                .toByteArray();
    }

    /** Binds the ciphertext to the object's name, so that a swapped object fails to decrypt. */
    private static byte[] associatedData(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public InputStream get(String name) {
        PushbackInputStream content = new PushbackInputStream(store.get(name));
        try {
            int first = content.read();
            if (first >= 0) {
                content.unread(first);
            }
            if (first != MARK) {
                return content;
            }
            try (content) {
                return new ByteArrayInputStream(open(name, content.readAllBytes()));
            }
        } catch (IOException e) {
            throw new ObjectStoreException(Kind.UNAVAILABLE, "cannot read " + name + ": " + FailureReason.of(e), e);
        }
    }

    private byte[] open(String name, byte[] object) {
        try {
            BinaryReader in = new BinaryReader(object, 1);
            String key = in.getString();
            return keys.forReading(key).open(associatedData(name), in.getRaw(in.remaining()));
        } catch (PoolKeyException other) {
            // Not damaged: the object is readable once the pool is given the key.
            throw new ObjectStoreException(Kind.CREDENTIALS, "cannot read " + name + ": " + other.getMessage(), other);
        } catch (ObjectStoreException e) {
            if (e.kind() != Kind.NO_SUCH_OBJECT) {
                throw e;
            }
            // NO_SUCH_OBJECT would wrongly imply that the requested object itself is missing.
            throw new ObjectStoreException(Kind.CREDENTIALS, "cannot read " + name + ": its data key is missing", e);
        } catch (StoreException | EncodingException e) {
            throw new ObjectStoreException(Kind.DAMAGED, "cannot read " + name + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        store.list(prefix, visitor);
    }

    @Override
    public void delete(String name) {
        store.delete(name);
    }
}
