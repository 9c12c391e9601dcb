package dev.tepui.storage.model.command;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;

/**
 * The first byte of an encoded {@link Reply}, after the version. A released code and its layout never change: a new
 * layout takes a new kind. Keep the constants sorted by code.
 */
enum ReplyKind {
    DONE(1),
    NO_SUCH_TABLE(2),
    APPLIED_EARLIER(3),
    EXPIRED(4),
    TABLE_IS(5),
    REFUSED(6),
    WRITTEN(7),
    CONDITION_FAILED(8),
    TRANSACTION_CONFLICT(9),
    PREPARED(10),
    DECIDED(11),
    REPEATED(12),
    SWEPT(13),
    TOKEN_REFUSED(14),
    BEGAN_TOO_EARLY(15),
    WRITTEN_ALL(41),
    /** Prefix of {@link #PREPARED}, {@link #DECIDED} or {@link #REPEATED}: a timestamp varint. */
    TRANSACTION_TIME(50),
    BACKUP_IS(60),
    JOB_IS(61),
    MOVED(70),
    SPLIT_AT(71),
    REPLICATED(90),
    BULK_WRITTEN(120),
    WATCHED_FROM(210);

    private static final CodeTable<ReplyKind> CODES = CodeTable.of(ReplyKind.class, kind -> kind.code);

    private final int code;

    ReplyKind(int code) {
        this.code = code;
    }

    /** Appends the code and returns {@code out}. */
    BinaryWriter put(BinaryWriter out) {
        return out.putByte(code);
    }

    /** Reads a code; throws {@link EncodingException} if it is unknown. */
    static ReplyKind get(BinaryReader in) {
        return in.getCode(CODES, "reply");
    }

    /** The error for a known kind in a position that allows only {@code expected}. */
    EncodingException unexpected(String expected) {
        return new EncodingException(expected + " of unknown kind " + code);
    }
}
