package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.Kept;

/** Encodes and decodes a {@link Kept}, from pool version 16. See docs/formats.md. */
public final class KeptCodec {
    private static final int VERSION = 1;

    private KeptCodec() {}

    /** Appends a record and returns {@code out}. */
    public static BinaryWriter put(BinaryWriter out, Kept kept) {
        out.putByte(VERSION).putString(kept.id()).putString(kept.tableName()).putInt(kept.table());
        out.putBoolean(kept.backup() != null);
        if (kept.backup() != null) {
            BackupCodec.put(out, kept.backup());
        }
        return put(out, kept.term()).putVarint(kept.evictedAtMillis());
    }

    /** Reads a record. */
    public static Kept get(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("kept table or backup of unknown version " + version);
        }
        return new Kept(
                in.getString(),
                in.getString(),
                in.getInt(),
                in.getBoolean() ? BackupCodec.getBackup(in) : null,
                getTerm(in),
                in.getVarint());
    }

    /** Appends a term and returns {@code out}. */
    public static BinaryWriter put(BinaryWriter out, Kept.Term term) {
        return out.putVarint(term.deletedAtMillis())
                .putVarint(term.untilMillis())
                .putOptionalString(term.note());
    }

    /** Reads a term. */
    public static Kept.Term getTerm(BinaryReader in) {
        return new Kept.Term(in.getVarint(), in.getVarint(), in.getOptionalString());
    }
}
