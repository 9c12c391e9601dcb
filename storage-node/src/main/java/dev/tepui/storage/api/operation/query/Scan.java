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
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Scan: reads the items of a table or index in hash order, page by page. A segment is a range of hashes. */
public final class Scan implements Operation {
    private static final int HASHES = 0x10000;

    /** A range of hashes, both included; empty when {@code first} is greater. */
    private record Segment(int first, int last) {
        boolean contains(int hash) {
            return hash >= first && hash <= last;
        }
    }

    private final Shape.Member startKey;
    private final TableLookup tables;
    private final Groups groups;

    public Scan(Shape shape, TableLookup tables, Groups groups) {
        this.startKey = shape.require("ExclusiveStartKey");
        this.tables = tables;
        this.groups = groups;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        ExpressionParameters.OF_SCAN.checkCombination(request);
        LegacyConditions.checkOperator(request, "ScanFilter");
        Substitutions substitutions = ExpressionParameters.OF_SCAN.substitutions(request);
        Filter filter = Filter.of(request, "ScanFilter", substitutions);
        Projection projection = Selection.projection(request, substitutions);
        substitutions.checkAllUsed();
        PageRequest wanted = PageRequest.of(request, filter, Selection.of(request, projection));
        Segment segment = segment(request);
        Map<String, AttributeValue> start = RequestReader.attributes(request, startKey);
        return tables.withTable(call, table -> {
            table.checkNotVectorIndex(request.string("IndexName"), "Scan");
            IndexAccess index = table.index(request.string("IndexName"));
            wanted.checkConsistency(index);
            KeyCodec.Range range = range(index, segment, start);
            wanted.checkPaths(table);
            wanted.selection().checkWithin(index);
            return call.execute(
                    TableDemand.ofPage(index, range), () -> List.of(ItemPlan.ofPage(index, List.of(), wanted)), () -> {
                        table.admission().beginRead(call, index.capacityOf(), null);
                        return new PageReader(groups, call)
                                .read(PageReader.PageSpec.of(wanted, index, range, Read.Direction.FORWARD))
                                .thenApply(page -> PageResponse.of(call, wanted, index, page));
                    });
        });
    }

    private static Segment segment(Structure request) {
        Long segment = request.number("Segment");
        Long total = request.number("TotalSegments");
        if (segment == null && total == null) {
            return new Segment(0, HASHES - 1);
        }
        if (total == null) {
            throw ApiError.validation("The TotalSegments parameter is required but was not present in the request "
                    + "when Segment parameter is present");
        }
        if (segment == null) {
            throw ApiError.validation("The Segment parameter is required but was not present in the request "
                    + "when parameter TotalSegments is present");
        }
        if (segment >= total) {
            throw ApiError.validation("The Segment parameter is zero-based and must be less than parameter "
                    + "TotalSegments: Segment: " + segment + " is not less than TotalSegments: " + total);
        }
        return new Segment((int) (segment * HASHES / total), (int) ((segment + 1) * HASHES / total) - 1);
    }

    private static KeyCodec.Range range(IndexAccess index, Segment segment, Map<String, AttributeValue> start) {
        KeyCodec.Key position = start == null ? null : index.startPosition(start);
        if (position != null && !segment.contains(position.hash())) {
            throw ApiError.validation("The provided Exclusive start key does not map to the provided Segment "
                    + "and TotalSegments values.");
        }
        if (segment.first() > segment.last()) {
            KeyCodec.Range some = KeyCodec.hashes(0, 0);
            return new KeyCodec.Range(some.to(), some.to());
        }
        KeyCodec.Range all = KeyCodec.hashes(segment.first(), segment.last());
        return position == null ? all : all.after(position.position());
    }
}
