package dev.tepui.storage.objectstore.confined;

/**
 * A bucket, or a folder in it.
 *
 * @param prefix empty, or ends with a slash
 */
public record StoreLocation(String bucket, String prefix) {
    /** Every bucket of the store. */
    public static final StoreLocation EVERYWHERE = new StoreLocation("*", "");

    /** Parses {@code bucket}, {@code bucket/folder} or {@code *}; a final slash is optional. */
    public static StoreLocation parse(String text) {
        String[] parts = (text.endsWith("/") ? text : text + "/").split("/", 2);
        return new StoreLocation(parts[0], parts[1]);
    }

    /** Whether the object of that name, and every object whose name begins with it, is in this location. */
    boolean contains(String otherBucket, String name) {
        return equals(EVERYWHERE) || bucket.equals(otherBucket) && name.startsWith(prefix);
    }

    @Override
    public String toString() {
        return bucket + "/" + prefix;
    }
}
