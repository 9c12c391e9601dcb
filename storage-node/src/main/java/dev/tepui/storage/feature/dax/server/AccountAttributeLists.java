package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.feature.dax.value.AttributeLists;
import dev.tepui.storage.model.identity.Account;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The attribute lists of one account. The first name of a stored list is qualified, so accounts share no number. */
record AccountAttributeLists(AttributeLists stored, Supplier<Account> account) implements AttributeLists {
    @Override
    public List<String> names(long number) {
        List<String> names = stored.names(number);
        if (!names.isEmpty() && !account.get().owns(names.getFirst())) {
            throw CatalogueAttributeLists.unknown(number);
        }
        return withFirst(names, Account::localName);
    }

    @Override
    public long number(List<String> names) {
        return stored.number(withFirst(names, account.get()::qualify));
    }

    static List<String> withFirst(List<String> names, UnaryOperator<String> change) {
        String first = names.isEmpty() ? null : change.apply(names.getFirst());
        if (first == null || first.equals(names.getFirst())) {
            return names;
        }
        List<String> changed = new ArrayList<>(names);
        changed.set(0, first);
        return changed;
    }
}
