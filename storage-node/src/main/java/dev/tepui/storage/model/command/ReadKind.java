package dev.tepui.storage.model.command;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;

/**
 * The first byte of an encoded {@link Read}, after the version. A released code and its layout never change: a new
 * layout takes a new kind. Keep the constants sorted by code.
 */
enum ReadKind {
    GET_ITEM(1),
    GET_RANGE(2),
    GET_STATISTICS(3),
    GET_CHANGES(4),
    GET_CAPTURES(5),
    GET_EXPIRED(6),
    GET_ITEMS(7),
    GET_UNCHANGED(8),
    GET_TRANSACTIONS(9),
    TRY_TRANSACTION(11),
    TRY_TOKEN(15),
    GET_TIME(50),
    GET_ARCHIVES(51),
    GET_INVENTORY(68),
    /** The fields of {@link #GET_RANGE}. */
    COPY_RANGE(74),
    GET_PLACES_WITH_DIGESTS(80),
    GET_DIGESTS(81),
    GET_VERSIONS(90),
    GET_PLACES(91),
    SEARCH_VECTORS(110),
    GET_MIGRATION_CHECKPOINT(130),
    GET_MIGRATION_STATE(131),
    GET_MARKED_ITEMS(132),
    GET_CHARGED_BYTES(150),
    GET_LOADED(200);

    private static final CodeTable<ReadKind> CODES = CodeTable.of(ReadKind.class, kind -> kind.code);

    private final int code;

    ReadKind(int code) {
        this.code = code;
    }

    /** Appends the code and returns {@code out}. */
    BinaryWriter put(BinaryWriter out) {
        return out.putByte(code);
    }

    /** Reads a code; throws {@link EncodingException} if it is unknown. */
    static ReadKind get(BinaryReader in) {
        return in.getCode(CODES, "read");
    }
}
