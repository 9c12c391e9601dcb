package dev.tepui.storage.objectstore.confined;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.task.FailureReason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the backup prefix of any pool, of any release, running or lost, by the object {@code catalogues/<pool id>}
 * that the pool keeps there. The object's header decides, because users have folders of that name too. See
 * docs/formats.md.
 */
final class BackupPrefixes {
    private static final String CATALOGUES = "catalogues/";
    private static final Pattern CATALOGUE = Pattern.compile("(|.*/)" + CATALOGUES + "[^/]+");
    /** A plain object (01) or an encrypted one (E2), a length, and then its own name or that of its key. */
    private static final Pattern HEADER = Pattern.compile("(?s)\\x01.{1,2}catalogues/|\\xE2.{1,2}keys/");

    private static final int HEADER_BYTES = 16;
    /** A backup prefix has only such objects in that folder, so the first few decide. */
    private static final int SAMPLES = 10;
    /** The folder is absent, or the credentials cannot see it: an export needs only s3:PutObject. */
    private static final Set<Kind> INVISIBLE = EnumSet.of(Kind.NO_SUCH_BUCKET, Kind.NO_SUCH_OBJECT, Kind.DENIED);

    private BackupPrefixes() {}

    /** The folder that would be a backup prefix if the object of that name were the catalogue of a pool. */
    static Optional<String> suggestedBy(String name) {
        Matcher catalogue = CATALOGUE.matcher(name);
        return catalogue.matches() ? Optional.of(catalogue.group(1)) : Optional.empty();
    }

    /** Whether a pool keeps its backups in the folder. Blocks, and throws while the store is unavailable. */
    static boolean isBackupPrefix(ObjectStore bucket, String folder) {
        try {
            List<String> names = new ArrayList<>();
            bucket.list(folder + CATALOGUES, entry -> names.add(entry.name()) && names.size() < SAMPLES);
            return names.stream().anyMatch(name -> isCatalogue(bucket, name));
        } catch (ObjectStoreException failure) {
            if (INVISIBLE.contains(failure.kind())) {
                return false;
            }
            throw failure;
        }
    }

    private static boolean isCatalogue(ObjectStore bucket, String name) {
        try (InputStream content = bucket.get(name)) {
            return HEADER.matcher(new String(content.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1))
                    .lookingAt();
        } catch (IOException failure) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE, "cannot read " + name + ": " + FailureReason.of(failure), failure);
        }
    }
}
