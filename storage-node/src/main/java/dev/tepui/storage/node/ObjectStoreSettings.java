package dev.tepui.storage.node;

import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.azure.AzureAccount;
import dev.tepui.storage.objectstore.confined.ConfinedStores;
import dev.tepui.storage.objectstore.confined.StoreLocation;
import dev.tepui.storage.objectstore.directory.DirectoryStores;
import dev.tepui.storage.objectstore.gcs.GcsAccount;
import dev.tepui.storage.objectstore.remote.RemoteStores;
import dev.tepui.storage.objectstore.remote.StoreAccount;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.storage.objectstore.s3.S3Account;
import dev.tepui.storage.objectstore.s3.S3Settings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The object store settings, from TEPUI_OBJECT_STORE and the variables with that prefix. The value is
 * {@code s3://bucket/prefix}, {@code azure://container/prefix}, {@code gs://bucket/prefix},
 * {@code file:///directory?prefix=backups} (a directory whose subdirectories are buckets), or empty for no object
 * store.
 *
 * @param directory the root directory; null unless the store is a directory
 * @param directoryPrefix the location of backups within the directory
 * @param remote null unless the store is reached over HTTP
 * @param allowed TEPUI_OBJECT_STORE_ALLOWED_LOCATIONS: the comma-separated locations that imports and exports may read
 *     and write; defaults to all
 */
public record ObjectStoreSettings(Path directory, String directoryPrefix, Remote remote, List<StoreLocation> allowed) {
    private static final String NAME = "TEPUI_OBJECT_STORE";
    private static final Pattern DIRECTORY_PREFIX = Pattern.compile("prefix=[\\w-][\\w.-]*(/[\\w-][\\w.-]*)*/?");

    /** The location of backups in a store. The prefix is empty, or ends with a slash. */
    record Remote(String bucket, String prefix, Vendor vendor) {}

    /** Only {@link #connect} loads the classes of a vendor's library. */
    sealed interface Vendor {
        StoreAccount connect();
    }

    record S3(S3Settings settings) implements Vendor {
        @Override
        public StoreAccount connect() {
            return new S3Account(settings, Timeouts.NORMAL);
        }
    }

    record Azure(String account, URI endpoint, Path credentials) implements Vendor {
        @Override
        public StoreAccount connect() {
            return new AzureAccount(account, endpoint, credentials, Timeouts.NORMAL);
        }
    }

    record Google(URI endpoint, Path credentials) implements Vendor {
        @Override
        public StoreAccount connect() {
            return new GcsAccount(endpoint, credentials, Timeouts.NORMAL);
        }
    }

    static ObjectStoreSettings from(Configuration.Reader read, String region) {
        URI place = read.url(NAME, "s3", "azure", "gs", "file");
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
                read.problem(NAME + " supports only the query ?prefix=<relative directory>, not '?" + query + "'");
            }
            return new ObjectStoreSettings(
                    Path.of(place.getPath()), withoutEnd(query.substring(query.indexOf('=') + 1)), null, allowed);
        }
        String prefix = withoutEnd(place.getPath()).replaceFirst("^/", "");
        Remote remote = new Remote(
                place.getAuthority(), prefix.isEmpty() ? "" : prefix + "/", vendor(read, place.getScheme(), region));
        return new ObjectStoreSettings(null, null, remote, allowed);
    }

    private static Vendor vendor(Configuration.Reader read, String scheme, String region) {
        URI endpoint = read.url(NAME + "_ENDPOINT", "http", "https");
        Path credentials = read.path(NAME + "_CREDENTIALS_DIRECTORY");
        String account = read.like(NAME + "_ACCOUNT", scheme.equals("azure") ? "" : null, "[a-z0-9]{3,24}");
        return switch (scheme) {
            case "azure" -> new Azure(account, endpoint, credentials);
            case "gs" -> new Google(endpoint, credentials);
            default ->
                new S3(new S3Settings(
                        endpoint,
                        read.text(NAME + "_REGION", region),
                        read.choice(NAME + "_PATH_STYLE", String.valueOf(endpoint != null), "true", "false")
                                .equals("true"),
                        read.path(NAME + "_CA_FILE"),
                        credentials));
        };
    }

    private static String withoutEnd(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /** Creates the object stores without sending a request. */
    ObjectStores open() {
        if (directory != null) {
            return new ConfinedStores(
                    new DirectoryStores(directory, directoryPrefix), StoreLocation.parse(directoryPrefix), allowed);
        }
        return remote == null
                ? ObjectStores.none()
                : new ConfinedStores(
                        new RemoteStores(remote.vendor().connect(), remote.bucket(), remote.prefix()),
                        new StoreLocation(remote.bucket(), remote.prefix()),
                        allowed);
    }
}
