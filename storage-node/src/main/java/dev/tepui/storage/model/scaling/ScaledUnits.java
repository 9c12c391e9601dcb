package dev.tepui.storage.model.scaling;

import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Preserves auto-scaled capacity when a table is declared again. The declared throughput is only the initial value;
 * otherwise reapplying a manifest would undo auto scaling.
 *
 * @param targets the lookup of a dimension's scalable target, which returns null if there is none
 */
public record ScaledUnits(Function<ScalableDimension, ScalableTarget> targets) {
    /** Returns all scalable dimensions of a table. */
    public static List<ScalableDimension> of(TableDefinition definition) {
        List<ScalableDimension> all = new ArrayList<>();
        for (Units units : Units.values()) {
            all.add(new ScalableDimension(definition.name(), null, units));
            if (definition.globalIndexes() != null) {
                definition
                        .globalIndexes()
                        .forEach(index -> all.add(new ScalableDimension(definition.name(), index.name(), units)));
            }
        }
        return all;
    }

    /**
     * Returns the provisioned units of a dimension, or 0 if the index does not exist or has no provisioned throughput.
     */
    public static long provisionedUnits(TableDefinition definition, ScalableDimension of) {
        Throughput throughput = of.index() == null
                ? definition.provisionedThroughput()
                : definition.globalIndexes().stream()
                        .filter(index -> index.name().equals(of.index()))
                        .findFirst()
                        .map(GlobalIndex::provisionedThroughput)
                        .orElse(null);
        if (throughput == null) {
            return 0;
        }
        return of.units() == Units.READ ? throughput.readUnits() : throughput.writeUnits();
    }

    /**
     * Returns the definition that results from declaring a table again.
     *
     * @param present the current definition
     * @param wanted the definition that the declaration alone would produce
     */
    public TableDefinition preserveScaled(TableDefinition present, TableDefinition wanted) {
        List<GlobalIndex> indexes = wanted.globalIndexes().stream()
                .map(index -> index.withProvisionedThroughput(
                        preserveScaled(present, index.name(), index.provisionedThroughput())))
                .toList();
        return wanted.withGlobalIndexes(indexes)
                .withProvisionedThroughput(preserveScaled(present, null, wanted.provisionedThroughput()));
    }

    /** Returns the resulting throughput of the table or of one index. */
    private Throughput preserveScaled(TableDefinition present, String indexOrNull, Throughput wanted) {
        return wanted == null
                ? null
                : new Throughput(
                        preserveScaled(
                                present,
                                new ScalableDimension(present.name(), indexOrNull, Units.READ),
                                wanted.readUnits()),
                        preserveScaled(
                                present,
                                new ScalableDimension(present.name(), indexOrNull, Units.WRITE),
                                wanted.writeUnits()));
    }

    private long preserveScaled(TableDefinition present, ScalableDimension of, long wanted) {
        ScalableTarget target = targets.apply(of);
        long now = target == null ? 0 : provisionedUnits(present, of);
        return now == 0 ? wanted : target.clamp(now);
    }
}
