package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The working files of one bulk put in the pool's object store: what is too large for the catalogue. No file is ever
 * replaced with other content, so a superseded attempt cannot damage them. They are under
 * {@code pools/<pool>/bulk-puts/<job>/}:
 *
 * <pre>
 * input-&lt;id&gt;                01 · (name · bytes varint · etag) …
 * outcomes/&lt;first&gt;-&lt;last&gt;   01 · (object varint · complete 1 · records varint) …
 * </pre>
 *
 * Objects are numbered from 0 in the order of the listing. Each list has its length before it.
 */
public record BulkJournal(ObjectStore store, String pool, String job) {
    private static final int VERSION = 1;

    /** Opens the working files of a job. Throws {@link ObjectStoreException} if the pool has no object store. */
    public static BulkJournal open(ObjectStores stores, String pool, String job) {
        if (stores.ofPool() == null) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.NO_SUCH_BUCKET,
                    "This pool has no object store: set spec.objectStore of its StoragePool",
                    null);
        }
        return new BulkJournal(stores.ofPool(), pool, job);
    }

    private String allJobs() {
        return "pools/" + pool + "/bulk-puts/";
    }

    private String path(String name) {
        return allJobs() + job + "/" + name;
    }

    /** Stores a listing under a name that is made of a random {@code id}. */
    public BulkProgress.Input putInput(List<ObjectStore.Entry> objects, UUID id) {
        BinaryWriter out = new BinaryWriter(1024).putByte(VERSION);
        out.putList(
                objects,
                object -> out.putString(object.name()).putVarint(object.bytes()).putString(object.etag()));
        String listing = "input-" + id;
        store.putOnce(path(listing), out.toByteArray());
        return new BulkProgress.Input(
                listing, objects.stream().mapToLong(ObjectStore.Entry::bytes).sum());
    }

    /** Reads a listing. */
    public List<ObjectStore.Entry> input(BulkProgress.Input input) {
        return read(path(input.listing()))
                .getList(in -> new ObjectStore.Entry(in.getString(), in.getVarint(), in.getString()));
    }

    /** Stores the outcomes of at least one finished object, keyed by the objects' numbers. */
    public void putOutcomes(SortedMap<Integer, BulkManifest.Outcome> outcomes) {
        BinaryWriter out = new BinaryWriter(64).putByte(VERSION).putVarint(outcomes.size());
        outcomes.forEach((object, outcome) -> out.putVarint(object)
                .putBoolean(outcome.status() == BulkManifest.Status.FULLY_PROCESSED)
                .putVarint(outcome.records()));
        store.putOnce(path("outcomes/" + outcomes.firstKey() + "-" + outcomes.lastKey()), out.toByteArray());
    }

    /** Reads all stored outcomes. */
    public Map<Integer, BulkManifest.Outcome> outcomes() {
        Map<Integer, BulkManifest.Outcome> outcomes = new HashMap<>();
        for (String name : names(path("outcomes/"), any -> true)) {
            BinaryReader in = read(name);
            for (long left = in.getVarint(); left > 0; left--) {
                outcomes.put(
                        Math.toIntExact(in.getVarint()),
                        in.getBoolean()
                                ? BulkManifest.Outcome.complete(in.getVarint())
                                : BulkManifest.Outcome.incomplete(in.getVarint()));
            }
        }
        return outcomes;
    }

    /** Deletes the working files of the pool's jobs whose IDs match, unless they are locked. */
    public void deleteJobs(Predicate<String> isObsolete) {
        int start = allJobs().length();
        store.tryDeleteAll(
                names(allJobs(), name -> isObsolete.test(name.substring(start).replaceFirst("/.*", ""))));
    }

    private List<String> names(String prefix, Predicate<String> wanted) {
        List<String> names = new ArrayList<>();
        store.list(prefix, entry -> {
            if (wanted.test(entry.name())) {
                names.add(entry.name());
            }
            return true;
        });
        return names;
    }

    private BinaryReader read(String name) {
        BinaryReader in = new BinaryReader(store.read(name));
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("working file of a bulk put of unknown version " + version);
        }
        return in;
    }
}
