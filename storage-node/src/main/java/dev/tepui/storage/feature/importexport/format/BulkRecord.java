package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import java.util.Map;

/**
 * A record of a bulk put, not yet validated against a table.
 *
 * @param item null if {@code problem} is not
 * @param condition the ConditionExpression; null if there is none, and the names and values are then ignored
 * @param names the ExpressionAttributeNames, or null
 * @param values the ExpressionAttributeValues, or null
 * @param problem why PutItem would reject the record for any table; null if it would not
 */
public record BulkRecord(
        Map<String, AttributeValue> item,
        String condition,
        Map<String, String> names,
        Map<String, AttributeValue> values,
        String problem) {
    static final String ITEM = "Item";
    static final String CONDITION = "ConditionExpression";
    static final String NAMES = "ExpressionAttributeNames";
    static final String VALUES = "ExpressionAttributeValues";

    /** The members that a record may have. */
    static final List<String> MEMBERS = List.of(ITEM, CONDITION, NAMES, VALUES);

    static final String EXPECTED =
            "A record must have one Item, and may have one each of " + CONDITION + ", " + NAMES + " and " + VALUES;

    static BulkRecord rejected(String problem) {
        return new BulkRecord(null, null, null, null, problem);
    }

    /** The message for a member that is unknown or occurs twice. */
    static String unexpected(String member) {
        return "Unexpected member " + ItemReader.excerpt(member) + ". " + EXPECTED;
    }
}
