package dev.tepui.storage.api.access;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.TenantCodec;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.item.Bytes;

/**
 * The binary format in which a job keeps the caller that started it. It contains no secret.
 *
 * <pre>
 * [03 · a tenant's account ·] kind 1 ·
 * access key id, optional [· namespace · name · session, optional · session policy, optional]
 * · host, optional · address, optional · TLS 1
 * </pre>
 *
 * Never change; a new layout needs a new kind.
 */
public final class StoredCallers {
    private static final int ANONYMOUS = 0;
    private static final int ROOT = 1;
    private static final int SERVICE_ACCOUNT = 2;
    private static final int TENANT = 3;

    private StoredCallers() {}

    /** Encodes the authenticated caller of a request. */
    public static Bytes encode(Caller caller) {
        BinaryWriter out = new BinaryWriter(128);
        if (caller.principal().account().isTenant()) {
            out.putByte(TENANT).putString(caller.principal().account().id());
        }
        switch (caller.principal()) {
            case Principal.Anonymous(var key) -> out.putByte(ANONYMOUS).putOptionalString(key);
            case Principal.Root(var account, var key) -> out.putByte(ROOT).putOptionalString(key);
            case Principal.ServiceAccount(var account, var namespace, var name, var session, var key, var policy) ->
                out.putByte(SERVICE_ACCOUNT)
                        .putOptionalString(key)
                        .putString(namespace)
                        .putString(name)
                        .putOptionalString(session)
                        .putOptionalString(policy);
        }
        out.putOptionalString(caller.host()).putOptionalString(caller.address()).putBoolean(caller.secure());
        return new Bytes(out.toByteArray());
    }

    /** Decodes a caller from the catalogue. Never pass bytes that a client has supplied. */
    public static Caller decode(Bytes stored) {
        BinaryReader in = new BinaryReader(stored.array());
        int kind = in.getByte();
        Account account = Account.OWNER;
        if (kind == TENANT) {
            account = TenantCodec.getAccount(in);
            kind = in.getByte();
        }
        String key = in.getOptionalString();
        Principal principal = switch (kind) {
            case ANONYMOUS -> new Principal.Anonymous(key);
            case ROOT -> new Principal.Root(account, key);
            case SERVICE_ACCOUNT ->
                new Principal.ServiceAccount(
                        account, in.getString(), in.getString(), in.getOptionalString(), key, in.getOptionalString());
            default -> throw new EncodingException("caller of unknown kind " + kind);
        };
        Caller caller = new Caller(principal, in.getOptionalString(), in.getOptionalString(), in.getBoolean());
        in.expectEnd();
        return caller;
    }
}
