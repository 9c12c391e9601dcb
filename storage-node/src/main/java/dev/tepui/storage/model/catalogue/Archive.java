package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.PoolVersion;
import java.util.List;

/**
 * Where in the object store the items and changes of a table are.
 *
 * @param pool identifier of the pool that has written it
 * @param table the table's identifier
 * @param name tells the archives of a table apart, see {@code table.TableArchive}
 * @param layout which hashes the groups of that pool owned at the moments that are read; each has written its part, and
 *     what a group had before it was divided is in its parent's
 * @param ends by group number, the position up to which the group's changes must be in the store for the recovery point
 *     that is read. Empty if unknown, as for backups made before pool version 9: then the loss of a group's newest
 *     change files cannot be detected
 */
public record Archive(String pool, String table, String name, GroupLayout layout, List<Position> ends) {
    /** An archive whose ends are unknown. */
    public Archive(String pool, String table, String name, GroupLayout layout) {
        this(pool, table, name, layout, List.of());
    }

    /** Of a pool whose groups have never been divided. */
    public Archive(String pool, String table, String name, int groups) {
        this(pool, table, name, GroupLayout.of(groups));
    }

    /** The same archive with those ends. */
    public Archive endingAt(List<Position> positions) {
        return new Archive(pool, table, name, layout, positions);
    }

    /** The archive as a pool of that version may store it: members of earlier versions cannot read ends. */
    public Archive storableIn(int poolVersion) {
        return poolVersion >= PoolVersion.SAFEGUARDS ? this : endingAt(List.of());
    }

    /** In how many parts it can be read, one for each group. */
    public int groups() {
        return layout.count();
    }

    /** What the names of all its objects begin with, after the prefix that all pools share. */
    public String path() {
        return "pools/" + pool + "/tables/" + table + "/" + name + "/";
    }

    /** Whether both have the same objects; groups may have been divided between them. */
    public boolean isSameAs(Archive other) {
        return path().equals(other.path());
    }
}
