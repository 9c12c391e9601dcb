package dev.tepui.storage.model.catalogue;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A value that is derived from the current catalogue, and computed again only when that has changed. Frequent tasks use
 * it so that their cost does not grow with the tables that they ignore. Thread-safe.
 */
public final class CatalogueView<T> implements Supplier<T> {
    private record Derived<T>(Catalogue catalogue, T value) {}

    private final Supplier<Catalogue> catalogue;
    private final Function<Catalogue, T> derive;
    private volatile Derived<T> known = new Derived<>(null, null);

    /** {@code derive} must depend on nothing but the catalogue, and its result must not be changed. */
    public CatalogueView(Supplier<Catalogue> catalogue, Function<Catalogue, T> derive) {
        this.catalogue = catalogue;
        this.derive = derive;
    }

    @Override
    public T get() {
        Catalogue current = catalogue.get();
        Derived<T> derived = known;
        if (derived.catalogue() != current) {
            derived = new Derived<>(current, derive.apply(current));
            known = derived;
        }
        return derived.value();
    }
}
