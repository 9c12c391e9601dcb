package dev.tepui.storage.api.insights;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.insights.HotKeyCollector;
import dev.tepui.storage.pool.request.insights.KeyCounts;
import dev.tepui.storage.pool.request.insights.KeyTraffic;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/**
 * DescribeHotKeys: returns the most accessed and most throttled partition keys of a table or global secondary index.
 * The keys can be those of any item, so the request is authorized as a Scan without parameters.
 */
record DescribeHotKeys(InsightsLookup lookup, HotKeyCollector collector) implements Operation {
    private static final long DEFAULT_LIMIT = 10;

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String index = call.request().string("IndexName");
        long limit = Objects.requireNonNullElse(call.request().number("Limit"), DEFAULT_LIMIT);
        return lookup.latest(call, index)
                .thenCompose(table -> call.authorize(
                        () -> List.of(ItemPlan.ofFullScan(table, index)), () -> describe(table, index, limit)));
    }

    private CompletionStage<ResponseBody> describe(Table table, String indexOrNull, long limit) {
        InsightsSetting setting = InsightsSettings.find(table.definition(), indexOrNull);
        if (setting == null || !setting.enabled()) {
            throw ApiError.validation("Contributor Insights is not enabled for "
                    + (indexOrNull == null ? "" : "index " + indexOrNull + " of ") + "table " + table.name()
                    + ". Set contributorInsights to ENABLED in the Table resource, or call UpdateContributorInsights");
        }
        KeyCodec codec = KeyCodec.of(table, indexOrNull);
        return collector.collect(table, indexOrNull).thenApply(report -> out -> {
            KeyTraffic traffic = report.traffic();
            out.beginObject()
                    .member("TableName", table.localName())
                    .member("IndexName", indexOrNull)
                    .member("WindowSeconds", Math.max(1, Math.round(traffic.windowMillis() / 1000.0)))
                    .member("Members", report.members());
            out.name("UnreachableMembers").beginArray();
            report.unreachable().forEach(out::string);
            out.endArray();
            out.name("AccessedUnits").number(traffic.accessed().total());
            out.member("ThrottledRequests", (long) traffic.throttled().total());
            write(out.name("MostAccessedKeys"), traffic.accessed(), codec, limit);
            write(out.name("MostThrottledKeys"), traffic.throttled(), codec, limit);
            out.endObject();
        });
    }

    private static void write(JsonOutput out, KeyCounts counts, KeyCodec codec, long limit) {
        out.beginArray();
        counts.keys().stream().limit(limit).forEach(one -> {
            out.beginObject().name("Key").item(codec.decodePartition(one.key()));
            out.name("Count").number(one.count());
            out.name("Share").number(counts.shareOf(one));
            out.endObject();
        });
        out.endArray();
    }
}
