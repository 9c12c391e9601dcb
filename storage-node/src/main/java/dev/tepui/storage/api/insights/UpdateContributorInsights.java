package dev.tepui.storage.api.insights;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.InsightsJson;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** UpdateContributorInsights: enables or disables key tracking, through the operator if there is one. */
record UpdateContributorInsights(InsightsLookup lookup, Provisioning provisioning) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        InsightsSetting wanted = wanted(InsightsJson.read(call.request()));
        return lookup.forChange(call, wanted.index()).thenCompose(table -> {
            checkActive(table, wanted.index());
            InsightsSetting before = InsightsSettings.find(table.definition(), wanted.index());
            InsightsSetting after = wanted.applyTo(before);
            boolean changes = !Objects.equals(before, after);
            ResponseBody response = out -> new InsightsSummary(table.localName(), wanted.index(), after)
                    .writeMembers(out.beginObject(), changes)
                    .endObject();
            if (!changes) {
                return CompletableFuture.completedFuture(response);
            }
            return provisioning
                    .update(table, TableChange.builder().insights(wanted).build(), call.attempt("change"))
                    .thenApply(changed -> response);
        });
    }

    /**
     * Without a mode, ENABLE selects the default and DISABLE keeps the current one. Source: observed on the service.
     */
    private static InsightsSetting wanted(InsightsSetting request) {
        InsightsSetting.Mode mode =
                Objects.requireNonNullElse(request.mode(), InsightsSetting.Mode.ACCESSED_AND_THROTTLED_KEYS);
        return new InsightsSetting(request.index(), request.enabled(), request.enabled() ? mode : null);
    }

    private static void checkActive(Table table, String indexOrNull) {
        if (table.status() != Table.Status.ACTIVE) {
            throw ApiError.validation("TableStatus must be ACTIVE to update Contributor Insights: " + table.name());
        }
        if (indexOrNull != null
                && !table.consumers().indexes().find(indexOrNull).isActive()) {
            throw ApiError.validation("IndexStatus must be ACTIVE to update Contributor Insights: " + indexOrNull);
        }
    }
}
