package dev.tepui.storage.api.insights;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.insights.HotKeyCollector;
import java.util.Map;
import java.util.Set;

/** The operations of Contributor Insights. */
public final class InsightsOperations {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of(
            "DescribeContributorInsights", "DescribeHotKeys", "ListContributorInsights", "UpdateContributorInsights");

    private InsightsOperations() {}

    /** The operations by name. They are thread-safe. */
    public static Map<String, Operation> of(Tables tables, Provisioning provisioning, HotKeyCollector collector) {
        InsightsLookup lookup = new InsightsLookup(tables);
        return Map.of(
                "DescribeContributorInsights", new DescribeContributorInsights(lookup),
                "DescribeHotKeys", new DescribeHotKeys(lookup, collector),
                "ListContributorInsights", new ListContributorInsights(lookup),
                "UpdateContributorInsights", new UpdateContributorInsights(lookup, provisioning));
    }
}
