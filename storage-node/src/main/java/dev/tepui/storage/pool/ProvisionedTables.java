package dev.tepui.storage.pool;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import java.util.HashSet;
import java.util.Set;

/** Finds the tables and indexes that have provisioned capacity. */
final class ProvisionedTables {
    private ProvisionedTables() {}

    static Set<Integer> numbers(Catalogue catalogue) {
        Set<Integer> numbers = new HashSet<>();
        for (Table table : catalogue.tables().values()) {
            if (table.definition().billingMode() == TableDefinition.BillingMode.PROVISIONED) {
                numbers.add(table.number());
                table.consumers().indexes().all().forEach(index -> numbers.add(index.number()));
            }
        }
        return numbers;
    }
}
