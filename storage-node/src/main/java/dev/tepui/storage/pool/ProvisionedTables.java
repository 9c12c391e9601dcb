package dev.tepui.storage.pool;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import java.util.HashSet;
import java.util.Set;

/** The numbers of the tables and indexes that have provisioned capacity in one version of the catalogue. */
record ProvisionedTables(Catalogue catalogue, Set<Integer> numbers) {
    static ProvisionedTables of(Catalogue catalogue) {
        Set<Integer> numbers = new HashSet<>();
        for (Table table : catalogue.tables().values()) {
            if (table.definition().billingMode() == TableDefinition.BillingMode.PROVISIONED) {
                numbers.add(table.number());
                table.consumers().indexes().all().forEach(index -> numbers.add(index.number()));
            }
        }
        return new ProvisionedTables(catalogue, numbers);
    }
}
