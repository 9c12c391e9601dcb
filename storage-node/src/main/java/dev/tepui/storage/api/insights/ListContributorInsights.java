package dev.tepui.storage.api.insights;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** ListContributorInsights: lists the enabled settings by table name, each table before its indexes. */
record ListContributorInsights(InsightsLookup lookup) implements Operation {
    private static final int PAGE_MAX = 100;

    /** Sorts before all characters of a name, so positions are in the order of the list. */
    private static final char SEPARATOR = ' ';

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        Long wanted = request.number("MaxResults");
        if (wanted != null && wanted < 0) {
            throw ApiError.validation("MaxResults must not be negative");
        }
        int limit = wanted == null || wanted == 0 ? PAGE_MAX : wanted.intValue();
        String after = request.has("NextToken") ? position(request.string("NextToken")) : "";
        CompletionStage<Collection<Table>> tables = request.has("TableName")
                ? lookup.latest(call, null).thenApply(List::of)
                : lookup.tables().latest().thenApply(catalogue -> catalogue.tablesOf(call.account()));
        return tables.thenApply(all -> {
            List<InsightsSummary> found = all.stream()
                    .flatMap(table -> InsightsSettings.enabled(table.definition()).stream()
                            .map(setting -> new InsightsSummary(table.localName(), setting.index(), setting)))
                    .filter(summary -> position(summary).compareTo(after) > 0)
                    .limit(limit + 1L)
                    .toList();
            return out -> write(out, found, limit);
        });
    }

    private static void write(JsonOutput out, List<InsightsSummary> found, int limit) {
        out.beginObject().name("ContributorInsightsSummaries").beginArray();
        found.stream()
                .limit(limit)
                .forEach(summary ->
                        summary.writeMembers(out.beginObject(), false).endObject());
        out.endArray();
        if (found.size() > limit) {
            byte[] last = position(found.get(limit - 1)).getBytes(StandardCharsets.UTF_8);
            out.member("NextToken", Base64.getEncoder().encodeToString(last));
        }
        out.endObject();
    }

    private static String position(InsightsSummary summary) {
        return summary.table() + SEPARATOR + Objects.requireNonNullElse(summary.index(), "");
    }

    private static String position(String token) {
        String position;
        try {
            position = new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            throw invalidToken();
        }
        if (position.indexOf(SEPARATOR) < 0) {
            throw invalidToken();
        }
        return position;
    }

    private static ApiError invalidToken() {
        return ApiError.validation("The NextToken is invalid. Use the token of the previous response");
    }
}
