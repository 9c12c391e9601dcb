package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ReadOnlyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The objects of an archive that a restore to one recovery point can need. It hides the archive's later full copies and
 * changes, and everything else in the store.
 *
 * @param archive its layout is ignored
 */
public record SharedArchive(ObjectStore store, Archive archive, long atMillis) implements ReadOnlyStore {
    private static final Pattern IN_GROUP = Pattern.compile("(\\d{4})/(.*)");

    /** Lists the full copies and the changes of one group. */
    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        Matcher group = inGroup(prefix);
        if (group != null && group.group(2).isEmpty()) {
            store.list(prefix, entry -> !isListed(entry.name()) || visitor.test(entry));
        }
    }

    @Override
    public byte[] read(String name) {
        if (!isListed(name) && !belongsToListedCopy(name)) {
            throw new ObjectStoreException(ObjectStoreException.Kind.NO_SUCH_OBJECT, name + " is not shared", null);
        }
        return store.read(name);
    }

    /** A backup with an undo log ends with its copy, and one of an early release does not know its ends. */
    private boolean isListed(String name) {
        Matcher group = inGroup(name);
        List<Position> ends = archive.ends();
        boolean isWhole = archive.hasUndoLog() || ends.isEmpty();
        return switch (group == null ? null : FileNames.parse(group.group(2))) {
            case ArchiveFile.Copy copy -> isWhole || copy.firstMillis() <= atMillis;
            case ArchiveFile.Changes changes -> {
                int number = Integer.parseInt(group.group(1));
                yield isWhole || number < ends.size() && !changes.upTo().isAfter(ends.get(number));
            }
            case null, default -> false;
        };
    }

    private boolean belongsToListedCopy(String name) {
        Matcher group = inGroup(name);
        List<Entry> copies = new ArrayList<>();
        if (group != null && FileNames.parse(group.group(2)) instanceof ArchiveFile.Items items) {
            store.list(
                    archive.path() + group.group(1) + "/" + FileNames.prefixOfCopy(items.from(), items.attempt()),
                    copies::add);
        }
        return copies.stream().anyMatch(copy -> isListed(copy.name()));
    }

    /** Splits a name into a group's number and the rest; null if it is outside the archive. */
    private Matcher inGroup(String name) {
        Matcher group = name.startsWith(archive.path())
                ? IN_GROUP.matcher(name.substring(archive.path().length()))
                : null;
        return group != null && group.matches() ? group : null;
    }
}
