package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.query.PageResponse;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One page of the results of a SELECT.
 *
 * @param response the items that were read, with the filter and selection
 * @param range the range in which the page ends
 */
record SelectPage(Statement.Select select, PageResponse response, int range) {
    /** Writes the response of ExecuteStatement. */
    void write(JsonOutput out, StatementText statement) {
        out.beginObject().name("Items").beginArray();
        AttributeSelection attributes = AttributeSelection.of(Stream.ofNullable(select.columns())
                .flatMap(List::stream)
                .map(column -> column.path().attribute()));
        int items = 0;
        for (int i = 0; i < response.page().items().size(); i++) {
            items += writeItem(out, i, attributes) ? 1 : 0;
        }
        out.endArray();

        Map<String, AttributeValue> lastKey = response.page().lastKey();
        if (lastKey != null) {
            out.member("NextToken", new StatementToken(range, lastKey).text(statement));
        }
        response.writeCapacity(out);
        if (lastKey != null) {
            out.name("LastEvaluatedKey").item(lastKey);
        }
        out.endObject();
        response.call().recordReturnedItems(response.index().table(), items);
    }

    /** Returns false if the item is skipped. */
    private boolean writeItem(JsonOutput out, int position, AttributeSelection attributes) {
        Bytes whole = response.page().whole(position);
        if (whole == null || !response.passes(position)) {
            return false;
        }
        if (select.columns() == null) {
            out.item(response.page().items().get(position));
        } else {
            out.item(columns(attributes.decode(whole.array())));
        }
        return true;
    }

    private Map<String, AttributeValue> columns(Map<String, AttributeValue> item) {
        Map<String, AttributeValue> columns = new LinkedHashMap<>();
        for (Statement.Column column : select.columns()) {
            AttributeValue value = column.path().in(item);
            if (value != null) {
                columns.put(column.name(), value);
            }
        }
        return columns;
    }
}
