package dev.tepui.storage.model.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CatalogueTest {
    private int scans;

    private final SortedMap<String, Table> hidden = new TreeMap<>() {
        @Override
        public Collection<Table> values() {
            scans++;
            return super.values();
        }
    };

    @Test
    void shouldFindTheLiveGenerationWithoutScanningHiddenTables() {
        Table replaced = hide(table(1, 100), Generation.Phase.REPLACED);
        Table live = table(2, 100);
        Catalogue catalogue = catalogueOf(live);

        assertThat(catalogue.newestGenerationOf(live)).isSameAs(live);
        assertThat(catalogue.newestGenerationOf(replaced)).isSameAs(live);
        assertThat(scans).isZero();
    }

    @Test
    void shouldFindTheDeletedGenerationWhenAnotherTableHasTheName() {
        Table replaced = hide(table(1, 100), Generation.Phase.REPLACED);
        Table deleted = hide(table(2, 100), Generation.Phase.KEPT);

        assertThat(catalogueOf(table(3, 200)).newestGenerationOf(replaced)).isSameAs(deleted);
    }

    private static Table table(int number, long createdAtMillis) {
        return new Table(
                number,
                "id" + number,
                Machines.definition("orders", false),
                Table.Status.ACTIVE,
                null,
                createdAtMillis);
    }

    private Table hide(Table table, Generation.Phase phase) {
        hidden.put(table.id(), table.withGeneration(Generation.of(phase)));
        return hidden.get(table.id());
    }

    private Catalogue catalogueOf(Table live) {
        Catalogue plain = new Catalogue(1, new TreeMap<>(Map.of(live.name(), live)));
        return new Catalogue(
                plain.version(),
                plain.tables(),
                plain.backups(),
                plain.jobs(),
                plain.scaling(),
                plain.settings(),
                plain.attributeLists(),
                plain.placement(),
                plain.poolVersion(),
                plain.takeover(),
                hidden,
                plain.kept());
    }
}
