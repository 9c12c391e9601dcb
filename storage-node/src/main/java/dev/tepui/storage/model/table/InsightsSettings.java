package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Looks up and changes the Contributor Insights settings in a table definition. Pure. */
public final class InsightsSettings {
    private InsightsSettings() {}

    /** Returns the setting of the table or of an index; null if Contributor Insights was never enabled for it. */
    public static InsightsSetting find(TableDefinition table, String indexOrNull) {
        return find(table.options().insights(), indexOrNull);
    }

    private static InsightsSetting find(List<InsightsSetting> settingsOrNull, String indexOrNull) {
        return settingsOrNull == null
                ? null
                : settingsOrNull.stream()
                        .filter(setting -> Objects.equals(setting.index(), indexOrNull))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns the enabled settings: that of the table, then those of its indexes by name. */
    public static List<InsightsSetting> enabled(TableDefinition table) {
        List<InsightsSetting> all = table.options().insights();
        return all == null
                ? List.of()
                : all.stream().filter(InsightsSetting::enabled).toList();
    }

    /**
     * Applies requested settings to the present ones; both may be null. A setting is deleted with its index.
     *
     * @return null if no setting remains
     */
    static List<InsightsSetting> merge(
            List<InsightsSetting> wanted, List<InsightsSetting> present, List<GlobalIndex> indexes) {
        List<InsightsSetting> merged = Stream.concat(
                        Stream.of((String) null),
                        indexes.stream().map(GlobalIndex::name).sorted())
                .map(index -> {
                    InsightsSetting request = find(wanted, index);
                    return request == null ? find(present, index) : request.applyTo(find(present, index));
                })
                .filter(Objects::nonNull)
                .toList();
        return merged.isEmpty() ? null : merged;
    }

    /** Turns the requested settings of a new table into those of an existing one. */
    static TableDefinition ofNewTable(TableDefinition table) {
        return replace(table, merge(table.options().insights(), null, table.globalIndexes()));
    }

    /** Returns a copy in which the settings that have just changed have the given time. */
    public static TableDefinition withChangeTime(TableDefinition table, long nowMillis) {
        List<InsightsSetting> all = table.options().insights();
        return all == null
                ? table
                : replace(
                        table,
                        all.stream()
                                .map(one -> one.changedAtMillis() != 0
                                        ? one
                                        : new InsightsSetting(one.index(), one.enabled(), one.mode(), nowMillis))
                                .toList());
    }

    /** Returns a copy with other settings; null leaves them unspecified. */
    public static TableDefinition replace(TableDefinition table, List<InsightsSetting> settingsOrNull) {
        return table.withOptions(table.options().withInsights(settingsOrNull));
    }
}
