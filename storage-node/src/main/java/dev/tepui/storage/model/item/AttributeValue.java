package dev.tepui.storage.model.item;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * A DynamoDB attribute value. Immutable; collections and arrays passed in must not be changed afterwards. Values are
 * validated before they are created (see the JSON reader): sets are not empty and have no duplicates, and numbers have
 * at most 38 digits.
 */
public sealed interface AttributeValue {
    /** String; may be empty except as a key. */
    record S(String value) implements AttributeValue {}

    /** Number, without trailing zeros, so that equal numbers are equal records. */
    record N(BigDecimal value) implements AttributeValue {}

    /** Binary. */
    record B(Bytes value) implements AttributeValue {}

    /** String set; keeps insertion order for output, and compares as a set. */
    record SS(List<String> values) implements AttributeValue {}

    /** Number set. */
    record NS(List<BigDecimal> values) implements AttributeValue {}

    /** Binary set. */
    record BS(List<Bytes> values) implements AttributeValue {}

    /** Map; keeps insertion order. */
    record M(Map<String, AttributeValue> values) implements AttributeValue {}

    /** List. */
    record L(List<AttributeValue> values) implements AttributeValue {}

    /** Boolean. */
    record Bool(boolean value) implements AttributeValue {
        public static final Bool TRUE = new Bool(true);
        public static final Bool FALSE = new Bool(false);
    }

    /** Null. */
    record Null() implements AttributeValue {
        public static final Null INSTANCE = new Null();
    }

    /** The type's name in DynamoDB's JSON: S, N, B, SS, NS, BS, M, L, BOOL or NULL. */
    default String typeName() {
        return switch (this) {
            case Bool ignored -> "BOOL";
            case Null ignored -> "NULL";
            case AttributeValue other -> other.getClass().getSimpleName();
        };
    }
}
