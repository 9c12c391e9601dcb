package dev.tepui.storage.model.command;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;

/**
 * The first byte of an encoded {@link ReadReply}, after the version. A released code and its layout never change: a new
 * layout takes a new kind. Keep the constants sorted by code.
 */
enum ReadReplyKind {
    ITEM_IS(1),
    PAGE(2),
    STATISTICS_ARE(3),
    NO_SUCH_TABLE(4),
    CHANGES_ARE(5),
    CAPTURES_ARE(6),
    EXPIRED_ARE(7),
    ITEMS_ARE(8),
    UNCHANGED_ARE(9),
    TRANSACTIONS_ARE(10),
    TOKEN_IS(11),
    TRIED(12),
    TOKEN_TRIED(15),
    TIME_IS(50),
    ARCHIVES_ARE(51),
    /** As {@link #TRANSACTIONS_ARE}, with the timestamp of each committed transaction. */
    TRANSACTIONS_WITH_TIMES(52),
    INVENTORY_IS(68),
    MOVED(70),
    /** The index at which the group was split, then the fields of {@link #CHANGES_ARE}. */
    CHANGES_AFTER_SPLIT(71),
    /** As {@link #PLACES_ARE}, with a digest of eight bytes after each place. */
    PLACES_WITH_DIGESTS(80),
    VERSIONS_ARE(90),
    PLACES_ARE(91),
    VECTORS_ARE(110),
    VECTORS_DO_NOT_FIT(111),
    MIGRATION_CHECKPOINT_IS(130),
    MIGRATION_STATE_IS(131),
    LOADED_ARE(200);

    private static final CodeTable<ReadReplyKind> CODES = CodeTable.of(ReadReplyKind.class, kind -> kind.code);

    private final int code;

    ReadReplyKind(int code) {
        this.code = code;
    }

    /** Appends the code and returns {@code out}. */
    BinaryWriter put(BinaryWriter out) {
        return out.putByte(code);
    }

    /** Reads a code; throws {@link EncodingException} if it is unknown. */
    static ReadReplyKind get(BinaryReader in) {
        return in.getCode(CODES, "read reply");
    }
}
