package dev.tepui.storage.objectstore.encrypted;

import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The objects that hold one wrapped data key. A key rotation overwrites the object with the key's name. If that is
 * locked, it adds a <i>supplement</i>, whose name identifies the pool keys that open it. Methods block.
 *
 * @param store the pool's store without encryption
 * @param objects the names of the object and its supplements
 */
record StoredKey(ObjectStore store, String name, List<String> objects) {
    private static final int SUFFIX_BYTES = 8;
    private static final Pattern SUFFIX = Pattern.compile("\\.[0-9a-f]{16}$");

    /** Lists the keys whose names start with {@code prefix}. */
    static List<StoredKey> list(ObjectStore store, String prefix) {
        Map<String, List<String>> objects = new TreeMap<>();
        store.list(
                prefix,
                entry -> objects.computeIfAbsent(
                                SUFFIX.matcher(entry.name()).replaceFirst(""), key -> new ArrayList<>())
                        .add(entry.name()));
        return objects.entrySet().stream()
                .map(key -> new StoredKey(store, key.getKey(), key.getValue()))
                .toList();
    }

    /** Finds the objects of a key. If there are none, {@link #read} fails with {@code Kind.NO_SUCH_OBJECT}. */
    static StoredKey find(ObjectStore store, String name) {
        return list(store, name).stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseGet(() -> new StoredKey(store, name, List.of(name)));
    }

    /** The name of the supplement for a wrapped form of the key. */
    static String supplementOf(String name, byte[] wrapped) {
        return name + "." + HexFormat.of().formatHex(Digests.sha256(KeyRing.keysNeededFor(wrapped)), 0, SUFFIX_BYTES);
    }

    /** Returns the key with the wrappings of all its objects; see {@link KeyRing#mergeShared}. */
    byte[] read() {
        return KeyRing.mergeShared(objects.stream().map(store::read).toList());
    }
}
