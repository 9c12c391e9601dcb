package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableName;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/**
 * Resolves the names and ARNs of one request to stored names, for both its authorization and its operation. Immutable.
 *
 * @param account the caller's account
 * @param tenants empty unless authorization is enforced, so that no other account is reached
 */
public record AccountScope(Account account, Tenants tenants) {
    private static final AccountScope OWNER = new AccountScope(Account.OWNER, Tenants.NONE);

    /** The scope that reaches no other account. */
    public static AccountScope confinedTo(Account account) {
        return account.isTenant() ? new AccountScope(account, Tenants.NONE) : OWNER;
    }

    /** The stored name of a table that is given by name or ARN. */
    public String table(String nameOrArn) {
        return accountIn(nameOrArn).qualify(TableName.resolve(nameOrArn));
    }

    /** The stored name of the table in the ResourceArn of a tagging operation. */
    public String taggedTable(String arn) {
        return accountIn(arn).qualify(TableName.ofResource(arn));
    }

    /** Resolves a stored name that the client has sent back in a token, and may have forged. */
    public String returned(String stored) {
        return reach(Account.of(stored)).qualify(Account.localName(stored));
    }

    /** The account that an ARN refers to; the caller's for a name. */
    public Account accountIn(String nameOrArn) {
        return Account.inArn(nameOrArn).map(this::reach).orElse(account);
    }

    /**
     * A tenant must not learn which IDs exist. The result is the caller's account for an ID that it cannot reach, and
     * {@code AccessGate} rejects a request with such an ARN.
     */
    private Account reach(Account named) {
        return tenants.find(account.isTenant() ? account : named).isPresent() ? named : account;
    }

    /**
     * Rejects an S3BucketOwner other than the caller's account, because the pool cannot verify it. Descriptions of bulk
     * puts show the owner's account, so a client may also send that back.
     */
    public void checkBucketOwner(Structure location) {
        String owner = location.string("S3BucketOwner");
        if (owner != null && !owner.equals(account.id()) && !owner.equals(Account.OWNER.id())) {
            throw ApiError.unsupported("S3BucketOwner");
        }
    }

    /** Denies a request that makes members contact a destination that the account may not use. */
    public void checkDestinations(String... destinations) {
        String obstacle = tenants.obstacleToContact(account, List.of(destinations));
        if (obstacle != null) {
            throw ApiError.of(ApiError.Type.ACCESS_DENIED, obstacle);
        }
    }
}
