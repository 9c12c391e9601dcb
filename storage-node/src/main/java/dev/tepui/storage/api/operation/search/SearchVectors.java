package dev.tepui.storage.api.operation.search;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.SearchConditions;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.expression.ProjectionParser;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.VectorKey;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * SearchVectors: finds the items whose vectors are nearest to a given one, among those that meet a condition.
 *
 * <p>DynamoDB meters searches in bytes, separately from table capacity. Here a search is also charged to its table as
 * an eventually consistent read of the reported size, so that the table's on-demand maximum and the table and pool
 * quotas apply to it.
 */
public final class SearchVectors implements Operation {
    /** Source: DynamoDB's limits. */
    private static final int TOP_K_MAX = 100;

    private final Shape.Member vector;
    private final TableLookup tables;
    private final Groups groups;

    public SearchVectors(Shape shape, TableLookup tables, Groups groups) {
        this.vector = shape.require("SearchVector");
        this.tables = tables;
        this.groups = groups;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        AttributeValue.L wanted = wanted(request);
        int topK = topK(request);
        Substitutions substitutions = ExpressionParameters.OF_SEARCH.substitutions(request);
        String projected = request.string("ProjectionExpression");
        Projection projection = projected == null ? null : ProjectionParser.parse(projected, substitutions);
        SearchConditions conditions = SearchConditions.of(request.string(SearchConditions.EXPRESSION), substitutions);
        substitutions.checkAllUsed();
        Capacity capacity = Capacity.of(request);
        return tables.withTable(call, table -> {
            IndexSchema index = table.vectorIndex(request.string("IndexName"));
            checkDimensions(index.vector(), wanted);
            VectorReader.SearchSpec search =
                    new VectorReader.SearchSpec(index, index.vector().floatsOf(wanted), topK, conditions.on(index));
            return call.execute(
                    TableDemand.ofSearch(table),
                    () -> List.of(ItemPlan.ofSearch(table, search.index(), search.scope(), projection)),
                    () -> {
                        table.admission().beginRead(call, null, null);
                        return new VectorReader(groups, call, search).read().thenApply(nearest -> {
                            SearchResponse response = new SearchResponse(index.vector(), nearest, projection, capacity);
                            call.recordRead(
                                    table, CapacityUnits.ofTable(Capacity.readUnits(response.consumedBytes(), false)));
                            call.recordReturnedItems(table, nearest.size());
                            return response;
                        });
                    });
        });
    }

    private AttributeValue.L wanted(Structure request) {
        boolean isWrong = request.problem(vector) != null;
        List<AttributeValue> elements = isWrong ? List.of() : RequestReader.values(request, vector);
        if (isWrong || !elements.stream().allMatch(SearchVectors::isFloat)) {
            throw ApiError.validation("Search vector contains invalid values. All values in the search vector must be "
                    + "a 32-bit floating-point number attribute");
        }
        return new AttributeValue.L(elements);
    }

    private static boolean isFloat(AttributeValue element) {
        return element instanceof AttributeValue.N(var number) && VectorKey.isInRange(number);
    }

    private static int topK(Structure request) {
        long topK = request.number("TopK");
        if (topK > TOP_K_MAX) {
            throw ApiError.validation("Provided TopK value '" + topK + "' is out of valid range. The value must be "
                    + "between 1 and " + TOP_K_MAX + " inclusive");
        }
        return (int) topK;
    }

    private static void checkDimensions(VectorKey index, AttributeValue.L wanted) {
        int dimensions = wanted.values().size();
        if (dimensions != index.dimensions()) {
            throw ApiError.validation("Input search vector dimension " + dimensions
                    + " does not match vector index dimension " + index.dimensions());
        }
    }
}
