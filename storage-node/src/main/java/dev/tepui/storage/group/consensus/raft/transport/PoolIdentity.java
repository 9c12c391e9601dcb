package dev.tepui.storage.group.consensus.raft.transport;

import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.model.pool.PoolVersion;
import java.util.function.Supplier;

/**
 * The identity of the pool that a node belongs to, as far as the node knows it.
 *
 * @param name the pool's name
 * @param id the pool's ID; empty until the node has been bootstrapped, and constant afterwards
 * @param version the pool version, which determines whether members without handshakes may still exist
 * @param tls supplies the mTLS configuration; null in a pool whose members use plaintext
 */
public record PoolIdentity(String name, Supplier<String> id, PoolVersion version, Supplier<MemberTls> tls) {
    /** Creates the identity of a pool whose members use plaintext. */
    public PoolIdentity(String name, Supplier<String> id, PoolVersion version) {
        this(name, id, version, () -> null);
    }
}
