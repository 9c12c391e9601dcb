package dev.tepui.storage.admin;

import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Declared;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.wire.json.JsonOutput;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads and writes the {@code autoscaling} member of a table in the admin API. Field names match the Table spec,
 * indexes are sorted by name, and dimensions that are not scaled are omitted. Reading throws IllegalArgumentException
 * with the reason.
 */
public final class ScalingJson {
    private static final int TARGET_PERCENT = 70;
    private static final String INDEXES = "indexes";
    private static final String INDEX_NAME = "indexName";
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]+");

    private ScalingJson() {}

    /** Reads the ranges that a resource declares. Returns null for null, which means unspecified. */
    static SortedMap<ScalableDimension, Declared> read(String table, Object objectOrNull) {
        if (objectOrNull == null) {
            return null;
        }
        JsonObject autoscaling = object(objectOrNull, "autoscaling");
        SortedMap<ScalableDimension, Declared> all = new TreeMap<>();
        read(table, null, autoscaling, all);
        Object indexes = autoscaling.getValue(INDEXES, new JsonArray());
        if (!(indexes instanceof JsonArray list)) {
            throw new IllegalArgumentException("autoscaling.indexes must be a list");
        }
        for (Object element : list) {
            JsonObject index = object(element, "autoscaling.indexes[]");
            String name = AdminJson.string(index, INDEX_NAME);
            if (!NAME.matcher(name).matches()) {
                // No member could read back a dimension stored with such a name.
                throw new IllegalArgumentException("'" + name + "' is not a valid index name");
            }
            read(table, name, index, all);
        }
        return all;
    }

    private static void read(
            String table, String index, JsonObject holder, SortedMap<ScalableDimension, Declared> all) {
        for (Units units : Units.values()) {
            Object range = holder.getValue(member(units));
            if (range != null) {
                all.put(new ScalableDimension(table, index, units), range(object(range, member(units))));
            }
        }
    }

    private static Declared range(JsonObject range) {
        Declared declared = new Declared(
                number(range, "minCapacityUnits"),
                number(range, "maxCapacityUnits"),
                range.containsKey("targetUtilizationPercent")
                        ? (int) number(range, "targetUtilizationPercent")
                        : TARGET_PERCENT);
        if (declared.minUnits() < 1 || declared.maxUnits() < declared.minUnits()) {
            throw new IllegalArgumentException(
                    "minCapacityUnits must be at least 1 and must not exceed maxCapacityUnits");
        }
        if (declared.targetPercent() < ScalableTarget.Policy.TARGET_MIN_PERCENT
                || declared.targetPercent() > ScalableTarget.Policy.TARGET_MAX_PERCENT) {
            throw new IllegalArgumentException(
                    "targetUtilizationPercent must be from " + (int) ScalableTarget.Policy.TARGET_MIN_PERCENT + " to "
                            + (int) ScalableTarget.Policy.TARGET_MAX_PERCENT + ", not " + declared.targetPercent());
        }
        return declared;
    }

    private static JsonObject object(Object value, String name) {
        if (value instanceof JsonObject object) {
            return object;
        }
        throw new IllegalArgumentException(name + " must be an object");
    }

    private static long number(JsonObject object, String name) {
        if (object.getValue(name) instanceof Number number && number.longValue() == number.doubleValue()) {
            return number.longValue();
        }
        throw new IllegalArgumentException(name + " must be a whole number");
    }

    private static String member(Units units) {
        return units.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Writes the ranges that the table's resource declares, as a value.
     *
     * @param targets the table's scalable targets, sorted by dimension
     */
    public static void write(JsonOutput out, List<ScalableTarget> targets) {
        out.beginObject();
        targets.stream().filter(target -> target.of().index() == null).forEach(target -> range(out, target));
        List<String> indexes = targets.stream()
                .filter(target -> target.declared() != null && target.of().index() != null)
                .map(target -> target.of().index())
                .distinct()
                .sorted()
                .toList();
        if (!indexes.isEmpty()) {
            out.name(INDEXES).beginArray();
            for (String index : indexes) {
                out.beginObject().member(INDEX_NAME, index);
                targets.stream()
                        .filter(target -> index.equals(target.of().index()))
                        .forEach(target -> range(out, target));
                out.endObject();
            }
            out.endArray();
        }
        out.endObject();
    }

    private static void range(JsonOutput out, ScalableTarget target) {
        Declared declared = target.declared();
        if (declared != null) {
            out.name(member(target.of().units()))
                    .beginObject()
                    .member("minCapacityUnits", declared.minUnits())
                    .member("maxCapacityUnits", declared.maxUnits())
                    .member("targetUtilizationPercent", declared.targetPercent())
                    .endObject();
        }
    }
}
