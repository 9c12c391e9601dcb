package dev.tepui.storage.pool.control.provisioning;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScaledUnits;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides whether the operator has applied a change. The operator declares a whole definition, which can express the
 * same settings in another form, so this class compares their effects. Pure.
 *
 * @param before the table as the request has read it
 */
record RequestedChange(Table before, TableChange change) {
    /** The settings that an applied change leaves as they are if it is applied again. */
    private static final List<Function<TableDefinition, Object>> SETTINGS = List.of(
            TableDefinition::billingMode,
            TableDefinition::streamViewType,
            TableDefinition::timeToLiveAttribute,
            definition -> definition.options().simple(),
            definition -> definition.options().policies(),
            definition -> maxima(definition.options().onDemandThroughput()),
            definition -> Set.copyOf(definition.options().tags()),
            definition -> Set.copyOf(definition.replicas()),
            definition -> Set.copyOf(InsightsSettings.enabled(definition)),
            definition -> definition.placedIndexes().stream()
                    .map(IndexDefinition::name)
                    .sorted()
                    .toList());

    /** The table in a catalogue; null if it has been deleted, even if another table now has its name. */
    Table tableIn(Catalogue catalogue) {
        Table now = catalogue.get(before.name());
        return now != null && now.isGenerationOf(before) ? now : null;
    }

    /** Whether the table has the change or no longer exists. Ignores autoscaled units, as the operator does. */
    boolean isDecidedIn(Catalogue catalogue) {
        Table table = tableIn(catalogue);
        if (table == null) {
            return true;
        }
        TableDefinition present = table.definition();
        TableDefinition wanted = change.applyTo(present);
        return SETTINGS.stream().allMatch(setting -> Objects.equals(setting.apply(present), setting.apply(wanted)))
                && differingUnits(present, wanted).allMatch(of -> isScaled(of, catalogue))
                && covers(present.warmThroughput(), wanted.options().warmThroughput())
                && wanted.globalIndexes().stream().allMatch(index -> hasLimitsOf(index, present))
                && hasBackups(table, change.continuousBackups());
    }

    /** The changes of autoscaled units that remain for the pool once the operator has applied the rest. */
    List<TableChange> scaledRemainder(Table now) {
        TableDefinition wanted = change.applyTo(now.definition());
        List<ScalableDimension> requested = differingUnits(before.definition(), change.applyTo(before.definition()))
                .filter(of -> ScaledUnits.provisionedUnits(before.definition(), of) > 0)
                .toList();
        return differingUnits(now.definition(), wanted)
                .filter(requested::contains)
                .map(of -> TableChange.ofUnits(of.index(), unitsOf(wanted, of.index())))
                .distinct()
                .toList();
    }

    /** The provisioned units of a table or index; zero if it has none. */
    static Throughput unitsOf(TableDefinition definition, String indexOrNull) {
        return new Throughput(
                ScaledUnits.provisionedUnits(
                        definition, new ScalableDimension(definition.name(), indexOrNull, Units.READ)),
                ScaledUnits.provisionedUnits(
                        definition, new ScalableDimension(definition.name(), indexOrNull, Units.WRITE)));
    }

    private static Stream<ScalableDimension> differingUnits(TableDefinition present, TableDefinition wanted) {
        return ScaledUnits.of(wanted).stream()
                .filter(of -> ScaledUnits.provisionedUnits(present, of) != ScaledUnits.provisionedUnits(wanted, of));
    }

    private static boolean isScaled(ScalableDimension of, Catalogue catalogue) {
        return catalogue.scaling().containsKey(of.text());
    }

    private static boolean hasLimitsOf(GlobalIndex wanted, TableDefinition present) {
        return present.globalIndexes().stream()
                .anyMatch(index -> index.name().equals(wanted.name())
                        && maxima(index.onDemandThroughput()).equals(maxima(wanted.onDemandThroughput()))
                        && covers(index.effectiveWarmThroughput(), wanted.warmThroughput()));
    }

    private static boolean hasBackups(Table table, ContinuousBackupsSpecification wantedOrNull) {
        return wantedOrNull == null
                || wantedOrNull.enabled() == table.continuousBackups().enabled()
                        && (wantedOrNull.periodDays() == null
                                || wantedOrNull.periodDays()
                                        == table.continuousBackups().periodDays());
    }

    /** A maximum can be absent, unspecified or removed. */
    private static Throughput maxima(Throughput maximaOrNull) {
        return maximaOrNull == null
                ? new Throughput(0, 0)
                : new Throughput(Math.max(0, maximaOrNull.readUnits()), Math.max(0, maximaOrNull.writeUnits()));
    }

    /** Warm throughput never falls. */
    private static boolean covers(Throughput present, Throughput wantedOrNull) {
        return wantedOrNull == null
                || present.readUnits() >= wantedOrNull.readUnits() && present.writeUnits() >= wantedOrNull.writeUnits();
    }
}
