package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.item.Bytes;

/**
 * The binary format of a {@link ChangeJob}, as part of a job; see {@link BackupCodec}.
 *
 * <pre>
 * job       kind 1 · table name · archive · from varint · to varint · request · caller, length before it
 *           · number varint · (part varint · progress) …
 * progress  awaited time varint · percent varint · items varint
 * </pre>
 *
 * Never change; a new layout needs a new kind of work.
 */
public final class ChangeJobCodec {
    private static final CodeTable<ChangeJob.Kind> KINDS = CodeTable.of(ChangeJob.Kind.class, kind -> switch (kind) {
        case SUMMARY -> 0;
        case VERSIONS -> 1;
        case DRY_RUN -> 2;
        case UNDO -> 3;
    });

    private ChangeJobCodec() {}

    static void put(BinaryWriter out, ChangeJob job) {
        BackupCodec.put(out.putCode(KINDS, job.kind()).putString(job.tableName()), job.archive())
                .putVarint(job.fromMillis())
                .putVarint(job.toMillis())
                .putString(job.request())
                .putBytes(job.caller().array())
                .putVarint(job.number())
                .putVarint(job.progress().size());
        job.progress().forEach((part, progress) -> put(out.putVarint(part), progress));
    }

    static ChangeJob get(BinaryReader in) {
        return new ChangeJob(
                in.getCode(KINDS),
                in.getString(),
                BackupCodec.getArchive(in),
                in.getVarint(),
                in.getVarint(),
                in.getString(),
                new Bytes(in.getBytes()),
                in.getVarint(),
                BulkPutCodec.getMap(in, BackupCodec::getCount, ChangeJobCodec::getProgress));
    }

    /** Appends the progress of a part. */
    public static void put(BinaryWriter out, ChangeJob.Progress progress) {
        out.putVarint(progress.awaitedMillis()).putVarint(progress.percent()).putVarint(progress.items());
    }

    /** Reads the progress of a part. */
    public static ChangeJob.Progress getProgress(BinaryReader in) {
        return new ChangeJob.Progress(in.getVarint(), BackupCodec.getCount(in), in.getVarint());
    }
}
