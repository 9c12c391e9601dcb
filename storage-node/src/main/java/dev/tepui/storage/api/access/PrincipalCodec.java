package dev.tepui.storage.api.access;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.TenantCodec;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.identity.RoleChain;

/**
 * The binary format of a principal in jobs and session tokens. It contains no secret.
 *
 * <pre>
 * [03 · a tenant's account ·] kind 1 · access key id, optional
 * kinds 2 and 4: · namespace · name · session, optional · session policy, optional
 * kind 4:        · original caller · links (account · namespace · name · role · passes tags 1)
 *                · tags (key · value · transitive 1)
 * </pre>
 *
 * Never change; a new layout needs a new kind. Kind 4 needs pool version 15.
 */
public final class PrincipalCodec {
    private static final int ANONYMOUS = 0;
    private static final int ROOT = 1;
    private static final int SERVICE_ACCOUNT = 2;
    private static final int TENANT = 3;
    private static final int ASSUMED_ROLE = 4;

    private PrincipalCodec() {}

    /** Writes a principal with the given access key ID instead of its own. */
    public static BinaryWriter put(BinaryWriter out, Principal principal, String accessKeyIdOrNull) {
        if (principal.account().isTenant()) {
            out.putByte(TENANT).putString(principal.account().id());
        }
        switch (principal) {
            case Principal.Anonymous ignored -> out.putByte(ANONYMOUS).putOptionalString(accessKeyIdOrNull);
            case Principal.Root ignored -> out.putByte(ROOT).putOptionalString(accessKeyIdOrNull);
            case Principal.ServiceAccount who -> {
                out.putByte(who.chain() == null ? SERVICE_ACCOUNT : ASSUMED_ROLE)
                        .putOptionalString(accessKeyIdOrNull)
                        .putString(who.namespace())
                        .putString(who.name())
                        .putOptionalString(who.session())
                        .putOptionalString(who.sessionPolicy());
                if (who.chain() != null) {
                    putChain(out, who.chain());
                }
            }
        }
        return out;
    }

    private static void putChain(BinaryWriter out, RoleChain chain) {
        out.putString(chain.originalCaller());
        out.putList(
                chain.links(),
                link -> out.putString(link.account().id())
                        .putString(link.namespace())
                        .putString(link.name())
                        .putString(link.role())
                        .putBoolean(link.passesTags()));
        out.putList(
                chain.tags(),
                tag -> out.putString(tag.key()).putString(tag.value()).putBoolean(tag.isTransitive()));
    }

    /** Reads a principal. Never pass bytes that a client could have chosen. */
    public static Principal get(BinaryReader in) {
        int kind = in.getByte();
        Account account = Account.OWNER;
        if (kind == TENANT) {
            account = TenantCodec.getAccount(in);
            kind = in.getByte();
        }
        String key = in.getOptionalString();
        return switch (kind) {
            case ANONYMOUS -> new Principal.Anonymous(key);
            case ROOT -> new Principal.Root(account, key);
            case SERVICE_ACCOUNT, ASSUMED_ROLE ->
                new Principal.ServiceAccount(
                        account,
                        in.getString(),
                        in.getString(),
                        in.getOptionalString(),
                        key,
                        in.getOptionalString(),
                        kind == ASSUMED_ROLE ? getChain(in) : null);
            default -> throw new EncodingException("caller of unknown kind " + kind);
        };
    }

    private static RoleChain getChain(BinaryReader in) {
        return new RoleChain(
                in.getString(),
                in.getList(link -> new RoleChain.Link(
                        new Account(link.getString()),
                        link.getString(),
                        link.getString(),
                        link.getString(),
                        link.getBoolean())),
                in.getList(tag -> new RoleChain.SessionTag(tag.getString(), tag.getString(), tag.getBoolean())));
    }
}
