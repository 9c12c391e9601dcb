package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.code.CodeTable;
import java.nio.ByteBuffer;

/**
 * A member's shutdown progress, as reported to other members. On the wire: {@code phase 1 · required 8}.
 *
 * @param requiredMillis the first recovery point that contains every write that the member has acknowledged, epoch
 *     milliseconds; 0 until it is {@link Phase#DRAINED}
 */
record ShutdownReport(Phase phase, long requiredMillis) {
    static final ShutdownReport SERVING = new ShutdownReport(Phase.SERVING, 0);
    static final ShutdownReport DRAINING = new ShutdownReport(Phase.DRAINING, 0);

    private static final CodeTable<Phase> PHASES = CodeTable.of(Phase.class, constant -> switch (constant) {
        case SERVING -> 0;
        case DRAINING -> 1;
        case DRAINED -> 2;
    });

    enum Phase {
        /** The member has not been asked to stop. */
        SERVING,
        /** The member is stopping, and may still acknowledge writes. */
        DRAINING,
        /** The member has closed its API, and still takes part in replication. */
        DRAINED
    }

    byte[] encode() {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) PHASES.code(phase))
                .putLong(requiredMillis)
                .array();
    }

    static ShutdownReport decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int code = in.get();
        Phase phase = PHASES.find(code);
        if (phase == null) {
            throw new IllegalArgumentException("unknown shutdown phase " + code);
        }
        return new ShutdownReport(phase, in.getLong());
    }
}
