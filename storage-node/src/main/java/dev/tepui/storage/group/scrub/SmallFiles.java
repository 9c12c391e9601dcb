package dev.tepui.storage.group.scrub;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DurableFiles;
import dev.tepui.storage.task.Pacer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Verifies files whose content the process also has in memory. */
public final class SmallFiles {

    private SmallFiles() {}

    /**
     * Rewrites a file that is unreadable or differs from {@code content}, and reports it. Nothing else may write it
     * meanwhile.
     */
    public static void verify(Path file, byte[] content, DamageReports reports) {
        String problem = "the content has changed";
        Damage.Cause cause = Damage.Cause.CORRUPTION;
        try {
            if (Arrays.equals(Files.readAllBytes(file), content)) {
                return;
            }
        } catch (IOException e) {
            problem = FailureText.of(e);
            cause = Damage.Cause.of(file, e);
        }
        try {
            DurableFiles.replace(file, content);
        } catch (IOException e) {
            throw new StoreException("cannot rewrite " + file + ": " + FailureText.of(e), e, true);
        }
        reports.report(new Damage(Damage.Extent.FILE, Damage.Finder.SCRUB, file).withCause(cause), problem);
    }

    /** Returns the small files of a directory as one unit, which {@code check} verifies. */
    public static VerifiableFiles of(Path directory, Runnable check) {
        return new VerifiableFiles() {
            @Override
            public Map<Path, Long> list() {
                return Map.of(directory, 0L);
            }

            @Override
            public void verify(Path file, Pacer pacer) {
                check.run();
            }
        };
    }
}
