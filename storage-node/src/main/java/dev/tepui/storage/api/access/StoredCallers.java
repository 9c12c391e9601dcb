package dev.tepui.storage.api.access;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.item.Bytes;

/**
 * The binary format in which a job keeps the caller that started it. It contains no secret.
 *
 * <pre>
 * {@linkplain PrincipalCodec principal} · host, optional · address, optional · TLS 1
 * </pre>
 */
public final class StoredCallers {

    private StoredCallers() {}

    /** Encodes the authenticated caller of a request. */
    public static Bytes encode(Caller caller) {
        BinaryWriter out = PrincipalCodec.put(
                new BinaryWriter(128), caller.principal(), caller.principal().accessKeyId());
        out.putOptionalString(caller.host()).putOptionalString(caller.address()).putBoolean(caller.secure());
        return new Bytes(out.toByteArray());
    }

    /** Decodes a caller from the catalogue. Never pass bytes that a client has supplied. */
    public static Caller decode(Bytes stored) {
        BinaryReader in = new BinaryReader(stored.array());
        Caller caller =
                new Caller(PrincipalCodec.get(in), in.getOptionalString(), in.getOptionalString(), in.getBoolean());
        in.expectEnd();
        return caller;
    }
}
