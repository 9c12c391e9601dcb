package dev.tepui.storage.objectstore.encrypted;

import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.objectstore.ObjectStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds backups that this pool cannot decrypt. Every encrypted object depends on a data key under {@code keys/}, so it
 * is enough to open those.
 *
 * @param store the pool's store without encryption
 * @param ring null if the pool does not encrypt
 */
public record MissingKeys(ObjectStore store, KeyRing ring) {
    private static final Logger LOG = LoggerFactory.getLogger(MissingKeys.class);

    /** Names the first missing key, for an administrator; null if none is missing. Blocks. */
    public String find() {
        for (StoredKey key : StoredKey.list(store, ObjectKeys.DIRECTORY)) {
            String name = key.name();
            try {
                byte[] wrapped = key.read();
                if (ring == null) {
                    return name + " needs " + KeyRing.keysNeededFor(wrapped) + ", and the pool has no spec.encryption";
                }
                ring.openShared(ObjectKeys.KEY, wrapped);
            } catch (PoolKeyException missing) {
                return name + ": " + missing.getMessage();
            } catch (EncodingException damaged) {
                LOG.warn("skipped a damaged data key file={} reason={}", name, damaged.getMessage());
            }
        }
        return null;
    }
}
