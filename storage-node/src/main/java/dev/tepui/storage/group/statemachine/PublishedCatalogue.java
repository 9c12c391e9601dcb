package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The catalogue that a replica has applied, and its listeners. It stays empty in a data group. Thread-safe; only the
 * applying thread loads it.
 */
final class PublishedCatalogue {
    private final Shard shard;
    private final ReadView store;
    private final List<Consumer<Catalogue>> listeners = new ArrayList<>();
    private volatile Catalogue catalogue = new Catalogue(0, Collections.emptySortedMap());

    PublishedCatalogue(Shard shard, ReadView store) {
        this.shard = shard;
        this.store = store;
    }

    Catalogue get() {
        return catalogue;
    }

    synchronized void listen(Consumer<Catalogue> listener) {
        listeners.add(listener);
        listener.accept(catalogue);
    }

    void loadAll() {
        if (shard.isCatalogue()) {
            publish(new CatalogueRecords(shard.group()).load(store));
        }
    }

    /** Reads only the changed records, because a pool may have thousands of tables and backups. */
    void load(Set<Bytes> changed) {
        if (shard.isCatalogue()) {
            publish(new CatalogueRecords(shard.group()).load(catalogue, changed, store));
        }
    }

    private synchronized void publish(Catalogue changed) {
        catalogue = changed;
        listeners.forEach(listener -> listener.accept(changed));
    }
}
