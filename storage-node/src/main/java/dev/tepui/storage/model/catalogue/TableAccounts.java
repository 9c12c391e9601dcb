package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Finds the account of a table or index by its number. Thread-safe. */
public final class TableAccounts implements IntFunction<Account> {
    private final CatalogueView<Map<Integer, Account>> tenants;

    public TableAccounts(Supplier<Catalogue> catalogue) {
        tenants = new CatalogueView<>(catalogue, TableAccounts::ofTenants);
    }

    private static Map<Integer, Account> ofTenants(Catalogue catalogue) {
        Map<Integer, Account> accounts = new HashMap<>();
        for (Table table : catalogue.allTables()) {
            Account account = table.account();
            if (account.isTenant()) {
                table.numbers().forEach(number -> accounts.put(number, account));
            }
        }
        return accounts;
    }

    @Override
    public Account apply(int number) {
        return tenants.get().getOrDefault(number, Account.OWNER);
    }
}
