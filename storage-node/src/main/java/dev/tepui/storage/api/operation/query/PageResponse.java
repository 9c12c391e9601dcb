package dev.tepui.storage.api.operation.query;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.Filter;
import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.PageRequest;
import dev.tepui.storage.api.operation.Selection;
import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.Map;

/**
 * The response of a Query or Scan: the selected attributes of the page's items that pass the filter. Items are
 * converted directly from stored bytes to JSON unless they must be inspected.
 *
 * @param units the read units for the page's items or entries, excluding fetched base items
 */
public record PageResponse(Call call, PageRequest request, IndexAccess index, PageReader.Page page, double units)
        implements Operation.ResponseBody {
    /** Creates the response, and records the page's capacity in the call. */
    static PageResponse of(Call call, PageRequest request, IndexAccess index, PageReader.Page page) {
        return of(call, request, index, page, Capacity.readUnits(page.scannedBytes(), request.consistent()));
    }

    /** Creates the response for a page that was read in several separately charged parts. */
    public static PageResponse of(
            Call call, PageRequest request, IndexAccess index, PageReader.Page page, double units) {
        PageResponse response = new PageResponse(call, request, index, page, units);
        call.recordRead(index.table(), response.capacityUnits());
        return response;
    }

    @Override
    public void write(JsonOutput out) {
        Selection selection = request.selection();
        out.beginObject();
        int count;
        if (selection.kind() == Selection.Kind.COUNT) {
            count = count();
        } else {
            out.name("Items").beginArray();
            count = writeItems(out);
            out.endArray();
        }
        out.member("Count", count);
        out.member("ScannedCount", page.items().size());
        if (page.lastKey() != null) {
            out.name("LastEvaluatedKey");
            out.item(page.lastKey());
        }
        writeCapacity(out);
        out.endObject();
        if (selection.kind() != Selection.Kind.COUNT) {
            call.recordReturnedItems(index.table(), count);
        }
    }

    private int count() {
        if (request.filter().acceptsAll()) {
            return page.items().size();
        }
        int count = 0;
        for (Bytes item : page.items()) {
            count += request.filter().passes(item) ? 1 : 0;
        }
        return count;
    }

    /** Whether the item at a position passes the filter, which sees only the attributes that the index projects. */
    public boolean passes(int position) {
        Filter filter = request.filter();
        boolean needsEntry = index.kind() == IndexAccess.Kind.LOCAL && !filter.isWithin(index);
        return filter.passes(needsEntry ? page.items().get(position) : page.whole(position));
    }

    private int writeItems(JsonOutput out) {
        Selection selection = request.selection();
        AttributeSelection projected = AttributeSelection.ofPaths(selection.paths());
        int count = 0;
        for (int i = 0; i < page.items().size(); i++) {
            Bytes item = page.whole(i);
            if (item == null || !passes(i)) {
                continue;
            }
            count++;
            if (selection.projection() != null) {
                out.item(item, projected, selection.projection());
            } else {
                boolean whole = selection.kind() == Selection.Kind.ALL_ATTRIBUTES;
                out.item(whole ? item : page.items().get(i));
            }
        }
        return count;
    }

    /** Writes the page's consumed capacity, if it was requested. */
    public void writeCapacity(JsonOutput out) {
        request.capacity().write(out, index.table().localName(), capacityUnits());
    }

    private CapacityUnits capacityUnits() {
        return switch (index.kind()) {
            case TABLE -> CapacityUnits.ofTable(units);
            case LOCAL -> new CapacityUnits(page.fetchedUnits(), Map.of(index.name(), units), Map.of());
            case GLOBAL -> new CapacityUnits(0, Map.of(), Map.of(index.name(), units));
        };
    }
}
