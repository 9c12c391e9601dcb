package dev.tepui.storage.group.consensus.raft.transport;

import dev.tepui.storage.group.consensus.MemberTls;
import java.util.function.Supplier;

/**
 * The identity of the pool that a node belongs to, as far as the node knows it.
 *
 * @param name the pool's name
 * @param id the pool's ID; empty until the node has been bootstrapped, and constant afterwards
 * @param tls supplies the mTLS configuration; null in a pool whose members use plaintext
 */
public record PoolIdentity(String name, Supplier<String> id, Supplier<MemberTls> tls) {
    /** Creates the identity of a pool whose members use plaintext. */
    public PoolIdentity(String name, Supplier<String> id) {
        this(name, id, () -> null);
    }
}
