package dev.tepui.storage.api.insights;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSettings;
import java.util.concurrent.CompletionStage;

/** DescribeContributorInsights: returns the setting of a table or global secondary index. */
record DescribeContributorInsights(InsightsLookup lookup) implements Operation {
    /** Source: the API model. */
    private static final int RULE_MAX_LENGTH = 128;

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String index = call.request().string("IndexName");
        return lookup.latest(call, index).thenApply(table -> out -> {
            InsightsSetting setting = InsightsSettings.find(table.definition(), index);
            InsightsSummary summary = new InsightsSummary(table.localName(), index, setting);
            summary.writeMembers(out.beginObject(), false);
            if (summary.isEnabled()) {
                out.name("ContributorInsightsRuleList").beginArray();
                if (setting.mode() == InsightsSetting.Mode.ACCESSED_AND_THROTTLED_KEYS) {
                    out.string(rule("PKC", summary));
                }
                out.string(rule("PKT", summary)).endArray();
            }
            if (setting != null) {
                out.name("LastUpdateDateTime").epochSeconds(setting.changedAtMillis());
            }
            out.endObject();
        });
    }

    /** Only partition keys are tracked, so there are no rules of the kinds SKC and SKT. */
    private static String rule(String kind, InsightsSummary of) {
        String start =
                "DynamoDBContributorInsights-" + kind + "-" + of.table() + (of.index() == null ? "" : "-" + of.index());
        String end = "-" + of.setting().changedAtMillis();
        return start.substring(0, Math.min(start.length(), RULE_MAX_LENGTH - end.length())) + end;
    }
}
