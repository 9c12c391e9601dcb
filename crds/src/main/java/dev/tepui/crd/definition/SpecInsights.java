package dev.tepui.crd.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.ContributorInsights;
import dev.tepui.crd.v1alpha1.ContributorInsightsMode;
import dev.tepui.crd.v1alpha1.GlobalSecondaryIndex;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Converts between the Contributor Insights fields of a spec and its indexes, and the list in which the pool exchanges
 * them. Each element of that list is an UpdateContributorInsights request without the table name.
 */
public final class SpecInsights {
    /** The list's name in a definition and in a change. */
    public static final String MEMBER = "ContributorInsights";

    private static final String ACTION = "ContributorInsightsAction";

    /** The mode of a setting. */
    public static final String MODE = "ContributorInsightsMode";

    /** The index of a setting; absent for the table. */
    public static final String INDEX_NAME = "IndexName";

    private static final String ENABLE = "ENABLE";

    /** The field of a spec or an index that enables the feature. */
    public static final String FIELD = "contributorInsights";

    /** The field of a spec or an index with the mode. */
    public static final String MODE_FIELD = "contributorInsightsMode";

    private SpecInsights() {}

    /**
     * Adds the list to a definition, and removes the corresponding members from its indexes.
     *
     * @return the paths of the modes that have no effect
     */
    static List<String> declare(TableSpec spec, ObjectNode definition) {
        ArrayNode settings = definition.arrayNode();
        List<String> unused = new ArrayList<>();
        if (!add(settings, null, spec.contributorInsights, spec.contributorInsightsMode)) {
            unused.add(MODE_FIELD);
        }
        for (GlobalSecondaryIndex index :
                Objects.requireNonNullElse(spec.globalSecondaryIndexes, List.<GlobalSecondaryIndex>of())) {
            if (!add(settings, index.indexName(), index.contributorInsights(), index.contributorInsightsMode())) {
                unused.add("globalSecondaryIndexes[" + index.indexName() + "]." + MODE_FIELD);
            }
        }
        definition.path("GlobalSecondaryIndexes").forEach(index -> ((ObjectNode) index).remove(List.of(MEMBER, MODE)));
        if (!settings.isEmpty()) {
            definition.set(MEMBER, settings);
        }
        return unused;
    }

    /** Returns false if a mode is specified alone. A manifest may keep the mode when it disables the feature. */
    private static boolean add(
            ArrayNode settings, String indexOrNull, ContributorInsights wanted, ContributorInsightsMode mode) {
        if (wanted == null) {
            return mode == null;
        }
        ObjectNode setting = settings.addObject();
        if (indexOrNull != null) {
            setting.put(INDEX_NAME, indexOrNull);
        }
        setting.put(ACTION, wanted.isOn() ? ENABLE : "DISABLE");
        if (wanted.isOn() && mode != null) {
            setting.put(MODE, mode.name());
        }
        return true;
    }

    /** Whether the pool's list has a setting. The pool does not list what was never enabled. */
    public static boolean isSatisfied(JsonNode wanted, JsonNode present) {
        for (JsonNode setting : present) {
            if (setting.path(INDEX_NAME).equals(wanted.path(INDEX_NAME))) {
                return setting.path(ACTION).equals(wanted.path(ACTION))
                        && (!wanted.has(MODE) || setting.path(MODE).equals(wanted.path(MODE)));
            }
        }
        return !enables(wanted);
    }

    /** Whether a setting enables the feature. */
    public static boolean enables(JsonNode setting) {
        return ENABLE.equals(setting.path(ACTION).asText());
    }
}
