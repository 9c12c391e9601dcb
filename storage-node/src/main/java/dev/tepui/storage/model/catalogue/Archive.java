package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.TableArchive;
import java.util.List;

/**
 * Identifies the archive of a table's items and changes in the object store.
 *
 * @param pool the id of the pool that wrote it
 * @param table the table's id
 * @param name distinguishes the archives of a table, see {@code table.TableArchive}
 * @param layout the hash ranges of that pool's groups at the recovery points that are read. Each group wrote its own
 *     part, and a group's data from before its split is in its parent's part
 * @param ends by group number, the position up to which the group's changes must be in the store for the recovery point
 *     that is read. Empty if unknown, as for backups made before pool version 9: then the loss of a group's newest
 *     change files cannot be detected
 */
public record Archive(String pool, String table, String name, GroupLayout layout, List<Position> ends) {
    /** An archive whose ends are unknown. */
    public Archive(String pool, String table, String name, GroupLayout layout) {
        this(pool, table, name, layout, List.of());
    }

    /** An archive of a pool whose groups have never been split. */
    public Archive(String pool, String table, String name, int groups) {
        this(pool, table, name, GroupLayout.of(groups));
    }

    /** The same archive with those ends. */
    public Archive endingAt(List<Position> positions) {
        return new Archive(pool, table, name, layout, positions);
    }

    /** See {@link TableArchive#hasUndoLog}. */
    public boolean hasUndoLog() {
        return TableArchive.hasUndoLog(name);
    }

    /** The number of parts in which it can be read, one per group. */
    public int groups() {
        return layout.count();
    }

    /** The key prefix of all its objects, relative to the prefix that all pools share. */
    public String path() {
        return "pools/" + pool + "/tables/" + table + "/" + name + "/";
    }

    /** Whether both refer to the same objects. Their layouts may differ because of splits. */
    public boolean isSameAs(Archive other) {
        return path().equals(other.path());
    }
}
