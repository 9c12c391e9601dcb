package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.wire.error.ApiError;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The NextToken of a SELECT, which specifies where the next page starts.
 *
 * <pre>
 * version 01 · statement 8 bytes · range varint · item
 * </pre>
 *
 * The statement is identified by the first bytes of a SHA-256 of its text and parameters. The item is the last key of
 * the previous page, in the value encoding. The token is encoded in Base64.
 *
 * @param range the key range of the SELECT in which the previous page ended
 */
record StatementToken(int range, Map<String, AttributeValue> lastKey) {
    private static final int VERSION = 1;
    private static final int DIGEST_BYTES = 8;

    /** Encodes the token for the client. */
    String text(StatementText statement) {
        byte[] bytes = new BinaryWriter(64)
                .putByte(VERSION)
                .putRaw(digest(statement), 0, DIGEST_BYTES)
                .putVarint(range)
                .putRaw(ItemCodec.encode(new Item(lastKey)))
                .toByteArray();
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Decodes a client's token. Rejects one that is malformed or belongs to another statement. */
    static StatementToken of(String text, StatementText statement) {
        try {
            BinaryReader in = new BinaryReader(Base64.getDecoder().decode(text));
            if (in.getByte() != VERSION
                    || !MessageDigest.isEqual(
                            in.getRaw(DIGEST_BYTES), Arrays.copyOf(digest(statement), DIGEST_BYTES))) {
                throw invalid();
            }
            long range = in.getVarint();
            if (range < 0 || range > Integer.MAX_VALUE) {
                throw invalid();
            }
            return new StatementToken(
                    (int) range, ItemCodec.decode(in.getRaw(in.remaining())).attributes());
        } catch (IllegalArgumentException notOurs) {
            throw invalid();
        }
    }

    static ApiError invalid() {
        return ApiError.validation("Invalid NextToken");
    }

    private static byte[] digest(StatementText statement) {
        Map<String, AttributeValue> parameters = new LinkedHashMap<>();
        for (AttributeValue parameter : statement.parameters()) {
            parameters.put(Integer.toString(parameters.size()), parameter);
        }
        return Digests.sha256(statement.text(), ItemCodec.encode(new Item(parameters)));
    }
}
