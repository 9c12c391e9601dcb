package dev.tepui.operator.nodeclient;

import java.util.List;

/**
 * The connection details for a pool's admin API.
 *
 * @param pool the pool's name; members reject requests for other pools
 * @param poolId the ID with which it was bootstrapped; null while unknown
 * @param hosts the host names of all members, in zone-major order
 * @param port the admin port
 * @param token the pool's bearer token
 * @param trusted the members' certificates in PEM, for calls over TLS; null for plaintext calls
 * @param tenant the UID of the namespace whose account the calls use; null for the owner
 */
public record PoolAccess(
        String pool, String poolId, List<String> hosts, int port, String token, String trusted, String tenant) {
    public PoolAccess {
        hosts = List.copyOf(hosts);
    }

    /** Creates the details for the owner's account. */
    public PoolAccess(String pool, String poolId, List<String> hosts, int port, String token, String trusted) {
        this(pool, poolId, hosts, port, token, trusted, null);
    }

    /** Returns a copy with different hosts. */
    public PoolAccess to(List<String> others) {
        return new PoolAccess(pool, poolId, others, port, token, trusted, tenant);
    }

    /** Returns a copy for the account of the namespace with this UID. */
    public PoolAccess forTenant(String uid) {
        return new PoolAccess(pool, poolId, hosts, port, token, trusted, uid);
    }

    /** Omits the token, because this text may be logged. */
    @Override
    public String toString() {
        return "PoolAccess[hosts=" + hosts + ", port=" + port + "]";
    }

    /** The URL of a member's admin port. */
    public String endpoint(String host) {
        return (trusted == null ? "http" : "https") + "://" + host + ":" + port;
    }
}
