package dev.tepui.storage.group.scrub;

import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Path;
import java.util.Map;

/** Files that the scrubber checks. Both methods block. */
public interface VerifiableFiles {

    /** Returns the current files with their sizes. A directory stands for small files that are checked together. */
    Map<Path, Long> list();

    /** Checks a listed file, unless it is obsolete by now, and passes any damage to the {@link DamageReports}. */
    void verify(Path file, Pacer pacer);
}
