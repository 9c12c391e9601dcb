package dev.tepui.storage.admin;

import io.vertx.core.MultiMap;

/**
 * Checks that an admin request has reached the member that it is meant for. IP addresses are eventually reassigned to
 * other pods, so the operator names the pool and member in headers. Requests without these headers, such as manual
 * ones, are accepted by any node.
 */
final class IntendedRecipient {
    private static final String POOL = "Tepui-Pool";
    private static final String POOL_ID = "Tepui-Pool-Id";
    private static final String MEMBER = "Tepui-Member";

    private IntendedRecipient() {}

    /**
     * Returns the reason why a request is not meant for this node, or null if it may be.
     *
     * @param poolId the pool ID; null before the node is bootstrapped
     */
    static String mismatch(MultiMap headers, AdminServer.Identity self, String poolId) {
        String pool = headers.get(POOL);
        if (pool != null && !pool.equals(self.pool())) {
            return "this is a member of pool '" + self.pool() + "', not of '" + pool + "'";
        }
        String id = headers.get(POOL_ID);
        if (id != null && poolId != null && !id.equals(poolId)) {
            return "this is a member of another pool '" + self.pool() + "', with id " + poolId + ", not " + id;
        }
        String member = headers.get(MEMBER);
        return member == null || member.equals(self.host())
                ? null
                : "this is member " + self.host() + ", not " + member;
    }
}
