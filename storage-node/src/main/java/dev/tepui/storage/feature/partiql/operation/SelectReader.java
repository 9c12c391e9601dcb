package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.Filter;
import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.PageRequest;
import dev.tepui.storage.api.operation.ReadOptions;
import dev.tepui.storage.api.operation.Selection;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.item.GetItem;
import dev.tepui.storage.api.operation.query.PageReader;
import dev.tepui.storage.api.operation.query.PageResponse;
import dev.tepui.storage.feature.partiql.compiler.KeyPlan;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads one page of a SELECT: as a GetItem if it specifies a full key, as a sequence of Queries if it specifies
 * partition keys, and otherwise as a Scan.
 */
record SelectReader(TableLookup tables, Groups groups) {
    /** The name of a SELECT's filter. No error message uses it, because this filter may refer to keys. */
    private static final String WHERE = "WHERE clause";

    private static final ApiError NO_INDEX = ApiError.validation("The table does not have the specified index");

    /**
     * The request's options.
     *
     * @param limit the maximum number of items to read, or null
     * @param start the end of the previous page; null for the first page
     */
    record ParsedSelect(Long limit, boolean consistent, Capacity capacity, StatementToken start) {}

    /** The ranges of an index that a plan reads. */
    private record Ranges(IndexAccess index, KeyPlan plan, List<SelectRanges.Range> ranges) {}

    CompletionStage<SelectPage> read(Call call, Statement.Select select, ParsedSelect asked) {
        return tables.withTables(call, List.of(StatementText.tableOf(select)), found -> {
            TableAccess table = found.get(0);
            table.checkNotVectorIndex(select.index(), "Scan");
            IndexAccess index = table.index(select.index(), NO_INDEX);
            if (index.keys().areComposite()) {
                throw MultiAttributeKeys.UNSUPPORTED;
            }
            if (asked.consistent() && index.kind() == IndexAccess.Kind.GLOBAL) {
                throw ApiError.validation("Strongly consistent read is not supported on Global Secondary Indexes");
            }
            KeyPlan plan = KeyPlan.of(select, index.keys());
            PageRequest request = request(select, plan, asked);
            request.checkPaths(table);
            request.selection().checkWithin(index);

            if (plan.isQuery()) {
                // As in DynamoDB, other statements may filter on attributes that the index does not project.
                request.filter().checkWithin(index);
            }
            List<SelectRanges.Range> ranges = SelectRanges.of(index, plan);
            return call.execute(
                    TableDemand.ofPage(index, ranges.getFirst().positions()),
                    () -> List.of(ItemPlan.ofPage(index, partitions(plan), request)),
                    () -> {
                        table.admission().beginRead(call, index.capacityOf(), firstKey(index, plan));

                        return found(call, new Ranges(index, plan, ranges), request, asked.start())
                                .thenApply(read -> new SelectPage(
                                        select,
                                        PageResponse.of(call, request, index, read.page(), read.units()),
                                        read.range()));
                    });
        });
    }

    /** The key that a throttled statement is attributed to; null for a scan. */
    private static Bytes firstKey(IndexAccess index, KeyPlan plan) {
        return plan.ranges() == null
                ? null
                : index.countedKey(List.of(plan.ranges().getFirst().partition()));
    }

    /** The partitions that the plan reads; empty for a scan. */
    private static List<List<AttributeValue>> partitions(KeyPlan plan) {
        return plan.ranges() == null
                ? List.of()
                : plan.ranges().stream()
                        .map(range -> List.of(range.partition()))
                        .distinct()
                        .toList();
    }

    private static PageRequest request(Statement.Select select, KeyPlan plan, ParsedSelect asked) {
        Selection selection = select.columns() == null
                ? new Selection(
                        select.index() == null
                                ? Selection.Kind.ALL_ATTRIBUTES
                                : Selection.Kind.ALL_PROJECTED_ATTRIBUTES,
                        null)
                : new Selection(
                        Selection.Kind.SPECIFIC_ATTRIBUTES,
                        new Projection(select.columns().stream()
                                .map(Statement.Column::path)
                                .toList()));
        return new PageRequest(
                Filter.of(plan.filter(), WHERE), selection, asked.limit(), asked.consistent(), asked.capacity());
    }

    private CompletionStage<RangesReader.Found> found(
            Call call, Ranges read, PageRequest request, StatementToken start) {
        IndexAccess index = read.index();
        KeyPlan plan = read.plan();
        Optional<Map<String, AttributeValue>> key =
                index.kind() == IndexAccess.Kind.TABLE ? plan.wholeKey(index.keys()) : Optional.empty();
        if (key.isPresent() && start == null) {
            ItemKey itemKey = index.table().keyOf(key.get());
            return item(call, itemKey, request.consistent()).thenApply(found -> {
                index.table().admission().countAccess(null, itemKey.key(), found.units());
                return found;
            });
        }
        Read.Direction direction = plan.order().itemsDown() ? Read.Direction.BACKWARD : Read.Direction.FORWARD;
        RangesReader reader = new RangesReader(new PageReader(groups, call), request, index, read.ranges(), direction);
        return reader.read(start, plan.ranges() != null);
    }

    private CompletionStage<RangesReader.Found> item(Call call, ItemKey key, boolean consistent) {
        return call.reads(groups)
                .read(groups.groupOf(key.hash()), new Read.GetItem(key), consistent)
                .thenApply(GetItem::item)
                .thenApply(item -> {
                    long bytes = item == null ? 0 : ItemCodec.sizeBytes(item.array());
                    List<Bytes> items = item == null ? List.of() : List.of(item);
                    return new RangesReader.Found(
                            new PageReader.Page(items, null, bytes), 0, Capacity.readUnits(bytes, consistent));
                });
    }

    /** The options of a single-item SELECT statement. */
    static ReadOptions options(Statement.Select select, boolean consistent) {
        if (select.columns() == null) {
            return new ReadOptions(null, consistent);
        }
        return new ReadOptions(
                new Projection(
                        select.columns().stream().map(Statement.Column::path).toList()),
                consistent);
    }
}
