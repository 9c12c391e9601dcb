package dev.tepui.storage.api.operation.query;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.Filter;
import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.PageRequest;
import dev.tepui.storage.api.operation.Selection;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.legacy.LegacyConditions;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.KeyCondition;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Query: reads the items of one partition in the sort key order of a table or index, page by page. */
public final class Query implements Operation {
    private final Shape.Member startKey;
    private final TableLookup tables;
    private final Groups groups;

    public Query(Shape shape, TableLookup tables, Groups groups) {
        this.startKey = shape.require("ExclusiveStartKey");
        this.tables = tables;
        this.groups = groups;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        ExpressionParameters expressions = request.has(KeyConditions.EXPRESSION)
                ? ExpressionParameters.OF_QUERY
                : ExpressionParameters.OF_QUERY_BY_OLDER_KEYS;
        expressions.checkCombination(request);
        LegacyConditions.checkOperator(request, "QueryFilter");
        Substitutions substitutions = expressions.substitutions(request);
        KeyConditions keys = KeyConditions.of(request, substitutions);
        Filter filter = Filter.of(request, "QueryFilter", substitutions);
        Projection projection = Selection.projection(request, substitutions);
        substitutions.checkAllUsed();
        PageRequest wanted = PageRequest.of(request, filter, Selection.of(request, projection));
        Map<String, AttributeValue> start = RequestReader.attributes(request, startKey);
        boolean forward = !Boolean.FALSE.equals(request.get("ScanIndexForward"));
        return tables.withTable(call, table -> {
            IndexAccess index = keys.index(table, request.string("IndexName"));
            wanted.checkConsistency(index);
            wanted.checkPaths(table);
            KeyCondition condition = keys.on(index);
            KeyCodec.Range range = range(index, condition, start, forward);
            filter.checkForQuery(index);
            wanted.selection().checkWithin(index);
            return call.execute(
                    TableDemand.ofPage(index, range),
                    () -> List.of(ItemPlan.ofPage(index, List.of(condition.partition()), wanted)),
                    () -> {
                        Bytes counted = index.countedKey(condition.partition());
                        table.admission().beginRead(call, index.capacityOf(), counted);

                        return new PageReader(groups, call)
                                .read(PageReader.PageSpec.of(
                                        wanted,
                                        index,
                                        range,
                                        forward ? Read.Direction.FORWARD : Read.Direction.BACKWARD))
                                .thenApply(page -> {
                                    PageResponse response = PageResponse.of(
                                            call,
                                            wanted,
                                            index,
                                            endsOnBound(page, index, range, forward) ? page.asLast() : page);
                                    table.admission()
                                            .countAccess(
                                                    index.capacityOf(),
                                                    counted,
                                                    response.units() + page.fetchedUnits());
                                    return response;
                                });
                    });
        });
    }

    /** As in DynamoDB, a full page has no last key if the key condition admits no further key. */
    private static boolean endsOnBound(PageReader.Page page, IndexAccess index, KeyCodec.Range range, boolean forward) {
        if (page.lastKey() == null || index.kind() != IndexAccess.Kind.TABLE) {
            return false;
        }
        Bytes last = index.codec().encode(page.lastKey()).position();
        return index.hasSingleItems() || (forward ? range.afterKey(last) : range.before(last)).isEmpty();
    }

    private static KeyCodec.Range range(
            IndexAccess index, KeyCondition wanted, Map<String, AttributeValue> start, boolean forward) {
        KeyCodec.Range range = index.range(wanted);
        if (start == null) {
            return range;
        }
        if (index.hasSingleItems()) {
            throw ApiError.validation("The query can return at most one row and cannot be restarted");
        }
        Bytes position = index.startPosition(start).position();
        if (!contains(index.partition(wanted), position)) {
            throw ApiError.validation(
                    "The provided starting key is outside query boundaries based on provided conditions");
        }
        if (!contains(range, position)) {
            throw ApiError.validation("The provided starting key does not match the range key predicate");
        }
        return forward ? range.after(position) : range.before(position);
    }

    private static boolean contains(KeyCodec.Range range, Bytes position) {
        return position.compareTo(range.from()) >= 0 && position.compareTo(range.to()) < 0;
    }
}
