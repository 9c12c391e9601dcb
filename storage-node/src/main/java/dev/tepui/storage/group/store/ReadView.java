package dev.tepui.storage.group.store;

/**
 * Read access to the store's sorted key spaces. Keys are ordered by unsigned bytes. Implementations are thread-safe
 * unless documented otherwise; a cursor belongs to one thread.
 *
 * <p>Reads may block on the disk. A disk failure throws {@link StoreException}, which stops the affected replica.
 */
public interface ReadView {
    /** The value under {@code key}, or null when there is none. The caller owns the returned array. */
    byte[] get(Family family, byte[] key);

    /**
     * A cursor over the keys from {@code from} (inclusive) to {@code to} (exclusive), in ascending order when
     * {@code ascending}, otherwise descending from the greatest key below {@code to}. The caller closes it.
     */
    Cursor scan(Family family, byte[] from, byte[] to, boolean ascending);

    /** Like an ascending {@link #scan}, for a page of about {@code pageBytes} from a range that is read to its end. */
    default Cursor scanPage(Family family, byte[] from, byte[] to, long pageBytes) {
        return scan(family, from, to, true);
    }

    /** The bytes that the records of a range occupy. A store may estimate those in its files, to avoid reading them. */
    default long storedBytes(Family family, byte[] from, byte[] to) {
        long bytes = 0;
        try (Cursor cursor = scan(family, from, to, true)) {
            while (cursor.next()) {
                bytes += cursor.key().length + cursor.value().length;
            }
        }
        return bytes;
    }
}
