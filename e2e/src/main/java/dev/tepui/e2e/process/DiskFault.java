package dev.tepui.e2e.process;

/** The faults that {@link FaultyDisk} injects into selected files. */
public enum DiskFault {
    /** Reads fail with {@code EIO}. */
    READ_ERRORS(Call.READ, false),
    /** Writes fail with {@code EIO}. */
    WRITE_ERRORS(Call.WRITE, false),
    /** Syncs fail with {@code EIO}. */
    SYNC_ERRORS(Call.SYNC, false),
    /** Opening a file or a directory fails with {@code EMFILE}. */
    NO_DESCRIPTORS(Call.OPEN, false),
    HUNG_READS(Call.READ, true),
    HUNG_WRITES(Call.WRITE, true),
    HUNG_SYNCS(Call.SYNC, true),
    /** Reads, writes and syncs hang. */
    HUNG_DISK(Call.READ | Call.WRITE | Call.SYNC, true);

    /** The bits of {@code enum call} in {@code faulty-disk.c}. */
    private static final class Call {
        static final int READ = 1;
        static final int WRITE = 2;
        static final int SYNC = 4;
        static final int OPEN = 8;
    }

    final int calls;
    final boolean hangs;

    DiskFault(int calls, boolean hangs) {
        this.calls = calls;
        this.hangs = hangs;
    }
}
