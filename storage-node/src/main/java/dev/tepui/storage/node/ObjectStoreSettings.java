package dev.tepui.storage.node;

import dev.tepui.storage.archive.objectstore.ObjectStores;
import dev.tepui.storage.archive.objectstore.confined.ConfinedStores;
import dev.tepui.storage.archive.objectstore.confined.StoreLocation;
import dev.tepui.storage.archive.objectstore.directory.DirectoryStores;
import dev.tepui.storage.archive.objectstore.s3.S3Settings;
import dev.tepui.storage.archive.objectstore.s3.S3Stores;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The object store, as TEPUI_OBJECT_STORE and the variables that begin with that say: {@code s3://bucket/prefix}, or
 * {@code file:///directory?prefix=backups}, a directory that has buckets as directories. Empty for none.
 *
 * @param directory null if it is none
 * @param directoryPrefix where in the directory backups are
 * @param s3 null if it is none
 * @param allowed where imports and exports may read and write: TEPUI_OBJECT_STORE_ALLOWED_LOCATIONS, separated by
 *     commas; defaults to everywhere
 */
public record ObjectStoreSettings(Path directory, String directoryPrefix, S3Settings s3, List<StoreLocation> allowed) {
    private static final String NAME = "TEPUI_OBJECT_STORE";

    private static final Pattern DIRECTORY_PREFIX = Pattern.compile("prefix=[\\w-][\\w.-]*(/[\\w-][\\w.-]*)*/?");

    static ObjectStoreSettings from(Configuration.Reader read, String region) {
        URI place = read.url(NAME, "s3", "file");
        List<StoreLocation> allowed = Stream.of(
                        read.text(NAME + "_ALLOWED_LOCATIONS", "*").split(","))
                .map(location -> StoreLocation.parse(location.strip()))
                .toList();
        if (place == null) {
            return new ObjectStoreSettings(null, null, null, allowed);
        }
        if (place.getScheme().equals("file")) {
            String query = place.getQuery() == null ? "prefix=backups" : place.getQuery();
            if (!DIRECTORY_PREFIX.matcher(query).matches()) {
                read.problem(NAME + " may end with ?prefix=directory, not with '?" + query + "'");
            }
            return new ObjectStoreSettings(
                    Path.of(place.getPath()), withoutEnd(query.substring(query.indexOf('=') + 1)), null, allowed);
        }
        URI endpoint = read.url(NAME + "_ENDPOINT", "http", "https");
        String prefix = withoutEnd(place.getPath()).replaceFirst("^/", "");
        return new ObjectStoreSettings(
                null,
                null,
                new S3Settings(
                        place.getAuthority(),
                        prefix.isEmpty() ? "" : prefix + "/",
                        endpoint,
                        read.text(NAME + "_REGION", region),
                        read.choice(NAME + "_PATH_STYLE", String.valueOf(endpoint != null), "true", "false")
                                .equals("true"),
                        read.path(NAME + "_CA_FILE"),
                        read.path(NAME + "_CREDENTIALS_DIRECTORY")),
                allowed);
    }

    private static String withoutEnd(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /** The object stores; nothing is asked yet. */
    ObjectStores open() {
        if (directory != null) {
            return new ConfinedStores(
                    new DirectoryStores(directory, directoryPrefix), StoreLocation.parse(directoryPrefix), allowed);
        }
        return s3 == null
                ? ObjectStores.none()
                : new ConfinedStores(new S3Stores(s3), new StoreLocation(s3.bucket(), s3.prefix()), allowed);
    }
}
