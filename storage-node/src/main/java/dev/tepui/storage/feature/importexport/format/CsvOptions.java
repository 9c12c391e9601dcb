package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import java.util.List;

/**
 * Options for reading CSV files.
 *
 * @param delimiter the field delimiter; null to detect it from the first line
 * @param header the column names; null if they are in the first line
 * @param key the names of the key attributes, which every item has
 * @param attributes the definitions of the table's and indexes' key attributes; all other columns are strings
 */
public record CsvOptions(
        Character delimiter, List<String> header, List<String> key, List<AttributeDefinition> attributes) {
    /** The type of a column's values. */
    KeyType typeOf(String column) {
        return attributes.stream()
                .filter(attribute -> attribute.name().equals(column))
                .map(AttributeDefinition::type)
                .findFirst()
                .orElse(KeyType.S);
    }
}
