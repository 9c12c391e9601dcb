package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.identity.Account;
import java.util.List;

/**
 * How a clone reaches the archive of its source. From pool version 16.
 *
 * @param account the account of the new table
 * @param endpoints the URLs of the admin ports of the source pool's members
 * @param certificates the certificates that those members present, in PEM; null without TLS
 * @param token lets its bearer read the archive up to the clone's recovery point
 */
public record RemoteArchive(Account account, List<String> endpoints, String certificates, String token) {
    /** The HTTP header that carries the token. */
    public static final String TOKEN_HEADER = "Tepui-Archive-Token";

    /** Omits the token. */
    @Override
    public String toString() {
        return "RemoteArchive" + endpoints;
    }
}
