package dev.tepui.e2e.damage;

import dev.tepui.e2e.process.DiskFault;
import dev.tepui.e2e.process.FaultyDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A block of a table file whose reads fail or hang. */
record BadBlock(Path file, FaultyDisk.Injection injection) {
    private static final int SEARCHED_BYTES = 64;

    /** Injects a fault into a large table file. {@code place} selects the file and the offset, from 0 to 1. */
    static BadBlock inStore(SupervisedPool pool, int member, double place) {
        // A compaction may delete the file meanwhile.
        return SupervisedPool.patiently("member " + member + " has a table file")
                .until(
                        () -> {
                            Path file = pool.largeTable(member, place);
                            return inject(pool.disk(member), DiskFault.READ_ERRORS, file, (long)
                                    (Files.size(file) * (0.1 + 0.8 * place)));
                        },
                        injected -> true);
    }

    /** Injects a fault wherever the store has a document of the application. The pool must not be encrypted. */
    static List<BadBlock> inDocument(SupervisedPool pool, int member, DiskFault fault, int item) throws IOException {
        String start = new String(Application.content(item), 0, SEARCHED_BYTES, StandardCharsets.ISO_8859_1);
        List<BadBlock> blocks = new ArrayList<>();
        for (Path file : pool.tables(member)) {
            int offset = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(start);
            if (offset >= 0) {
                blocks.add(inject(pool.disk(member), fault, file, offset));
            }
        }
        return blocks;
    }

    private static BadBlock inject(FaultyDisk disk, DiskFault fault, Path file, long offset) throws IOException {
        return new BadBlock(file, disk.injectIntoBlock(fault, file, offset));
    }

    boolean wasMet() {
        return injection.wasMet();
    }

    /** Whether the file is still part of the store. */
    boolean remains() {
        return FaultyDisk.isMarked(file);
    }
}
