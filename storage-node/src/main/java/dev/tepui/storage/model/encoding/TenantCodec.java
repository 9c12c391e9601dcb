package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.identity.Account;

/** Encodes and decodes a {@link Tenant}, from pool version 14. See docs/formats.md. */
public final class TenantCodec {
    private static final int VERSION = 1;

    private static final CodeTable<Tenant.State> STATES =
            CodeTable.of(Tenant.State.class, constant -> switch (constant) {
                case ACTIVE -> 0;
                case SUSPENDED -> 1;
                case RETIRED -> 2;
                case RECOVERED -> 3;
            });

    private TenantCodec() {}

    /** Appends a tenant and returns {@code out}. */
    public static BinaryWriter put(BinaryWriter out, Tenant tenant) {
        Tenant.Limits limits = tenant.limits();
        out.putByte(VERSION)
                .putString(tenant.account().id())
                .putString(tenant.namespace())
                .putString(tenant.uid())
                .putCode(STATES, tenant.state());
        out.putVarint(limits.tables())
                .putVarint(limits.bytes())
                .putVarint(limits.reads())
                .putVarint(limits.writes());
        out.putStrings(tenant.destinations().patterns());
        return out;
    }

    /** Reads a tenant. */
    public static Tenant get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("tenant of unknown version " + version);
        }
        return new Tenant(
                getAccount(in),
                in.getString(),
                in.getString(),
                in.getCode(STATES),
                new Tenant.Limits(in.getVarint(), in.getVarint(), in.getVarint(), in.getVarint()),
                new Destinations(in.getList(BinaryReader::getString)));
    }

    /** Reads an account's ID. */
    public static Account getAccount(BinaryReader in) {
        String id = in.getString();
        if (!Account.isId(id)) {
            throw new EncodingException("invalid account ID " + id);
        }
        return new Account(id);
    }
}
