package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationProgress.Copied;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationProgress.Verification;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.migration.MigrationVersion;

/**
 * The binary formats of live migration, from pool version 12. Fields are in the order of the record components. A
 * checkpoint and an item's version, which are stored on their own, begin with the version 01.
 *
 * <p>On disk and in the log: never change; a new layout needs a new version.
 */
public final class MigrationCodec {

    private static final int VERSION = 1;
    /** The version of a spec with a quiet period. */
    private static final int WITH_QUIET_PERIOD = 2;
    /** The prefix of a migration whose cutover has an epoch. That epoch follows. */
    private static final int CUTOVER_EPOCH = 0x80;
    /** Takes the place of a declaration's flag for whether it has a migration. */
    private static final int DEFERRED_REMOVAL = 2;

    private static final CodeTable<Migration.Stage> STAGES =
            CodeTable.of(Migration.Stage.class, stage -> switch (stage) {
                case CHECKING -> 0;
                case INBOUND -> 1;
                case OPEN -> 2;
                case ROLLING_BACK -> 3;
                case HALTED -> 4;
                case ENDING -> 5;
            });

    private static final CodeTable<MigrationSpec.Primary> PRIMARIES =
            CodeTable.of(MigrationSpec.Primary.class, primary -> switch (primary) {
                case SOURCE -> 0;
                case TARGET -> 1;
            });

    private static final CodeTable<MigrationGate.Writer> WRITERS =
            CodeTable.of(MigrationGate.Writer.class, writer -> switch (writer) {
                case NONE -> 0;
                case MIGRATION -> 1;
                case APPLICATION -> 2;
            });

    private static final CodeTable<MigrationProgress.Phase> PHASES =
            CodeTable.of(MigrationProgress.Phase.class, phase -> switch (phase) {
                case STARTING -> 0;
                case COPYING -> 1;
                case FOLLOWING -> 2;
                case VERIFYING -> 3;
                case DRAINING -> 4;
                case CUT_OVER -> 5;
                case ROLLING_BACK -> 6;
            });

    private MigrationCodec() {}

    static void put(BinaryWriter out, Migration migration) {
        if (migration.cutover().epoch() != 0) {
            out.putByte(CUTOVER_EPOCH).putVarint(migration.cutover().epoch());
        }
        put(out, migration.spec());
        out.putCode(STAGES, migration.stage())
                .putVarint(migration.epoch())
                .putInt(migration.versionsNumber())
                .putVarint(migration.since())
                .putVarint(migration.cutover().version())
                .putVarint(migration.cutover().atMillis())
                .putBoolean(migration.withdrawn())
                .putBoolean(migration.recovering())
                .putBoolean(migration.settled());
    }

    static Migration get(BinaryReader in) {
        long cutoverEpoch = 0;
        if (in.peekByte() == CUTOVER_EPOCH) {
            in.getByte();
            cutoverEpoch = in.getVarint();
        }
        return new Migration(
                getSpec(in),
                in.getCode(STAGES, "migration stage"),
                in.getVarint(),
                in.getInt(),
                in.getVarint(),
                new Migration.Cutover(in.getVarint(), in.getVarint(), cutoverEpoch),
                in.getBoolean(),
                in.getBoolean(),
                in.getBoolean());
    }

    /** Appends the migration of a declaration. */
    public static void put(BinaryWriter out, MigrationChange change) {
        if (change.isDeferred()) {
            out.putByte(DEFERRED_REMOVAL);
            return;
        }
        out.putBoolean(change.spec() != null);
        if (change.spec() != null) {
            put(out, change.spec());
        }
    }

    public static MigrationChange getChange(BinaryReader in) {
        if (in.peekByte() == DEFERRED_REMOVAL) {
            in.getByte();
            return MigrationChange.DEFERRED_REMOVAL;
        }
        return new MigrationChange(in.getBoolean() ? getSpec(in) : null);
    }

    private static void put(BinaryWriter out, MigrationSpec spec) {
        MigrationSpec.Source source = spec.source();
        out.putByte(spec.quietSeconds() == 0 ? VERSION : WITH_QUIET_PERIOD)
                .putString(source.tableName())
                .putString(source.region())
                .putOptionalString(source.endpoint())
                .putOptionalString(source.streamsEndpoint())
                .putOptionalString(source.credentialsSecretName());
        MigrationSpec.Copy copy = spec.copy();
        out.putVarint(copy.maxReadCapacityUnits()).putInt(copy.segments()).putBoolean(copy.export() != null);
        if (copy.export() != null) {
            out.putString(copy.export().bucket()).putString(copy.export().manifestKey());
        }
        out.putOptionalString(spec.verification())
                .putBoolean(spec.reverseReplication())
                .putCode(PRIMARIES, spec.primary());
        if (spec.quietSeconds() != 0) {
            out.putInt(spec.quietSeconds());
        }
    }

    private static MigrationSpec getSpec(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION && version != WITH_QUIET_PERIOD) {
            throw new EncodingException("migration of unknown version " + version);
        }
        return new MigrationSpec(
                new MigrationSpec.Source(
                        in.getString(),
                        in.getString(),
                        in.getOptionalString(),
                        in.getOptionalString(),
                        in.getOptionalString()),
                new MigrationSpec.Copy(
                        in.getVarint(),
                        in.getInt(),
                        in.getBoolean() ? new MigrationSpec.Export(in.getString(), in.getString()) : null),
                in.getOptionalString(),
                in.getBoolean(),
                in.getCode(PRIMARIES, "migration primary"),
                version == VERSION ? 0 : in.getInt());
    }

    /** Appends a gate. */
    public static BinaryWriter put(BinaryWriter out, MigrationGate gate) {
        return out.putCode(WRITERS, gate.writer())
                .putVarint(gate.epoch())
                .putInt(gate.versionsNumber())
                .putVarint(gate.cutover());
    }

    public static MigrationGate getGate(BinaryReader in) {
        return new MigrationGate(in.getCode(WRITERS, "migration writer"), in.getVarint(), in.getInt(), in.getVarint());
    }

    /** Encodes the version of an item for the store. */
    public static byte[] encode(MigrationVersion version) {
        return new BinaryWriter(12)
                .putByte(VERSION)
                .putVarint(version.epoch())
                .putVarint(version.sequence())
                .toByteArray();
    }

    public static MigrationVersion decodeVersion(byte[] value) {
        BinaryReader in = new BinaryReader(value);
        expectVersion(in, "migrated item");
        MigrationVersion version = new MigrationVersion(in.getVarint(), in.getVarint());
        in.expectEnd();
        return version;
    }

    /** Appends a checkpoint. */
    public static BinaryWriter put(BinaryWriter out, MigrationCheckpoint checkpoint) {
        MigrationProgress progress = checkpoint.progress();
        Copied copied = progress.copied();
        out.putByte(VERSION)
                .putCode(PHASES, progress.phase())
                .putOptionalString(progress.message())
                .putSigned(copied.items())
                .putSigned(copied.itemsTotal())
                .putInt(copied.segmentsDone())
                .putInt(copied.segments())
                .putSigned(progress.changesApplied())
                .putSigned(progress.caughtUpMillis())
                .putSigned(progress.reverseCaughtUpMillis())
                .putSigned(progress.lastSourceWriteMillis())
                .putBoolean(progress.sourceStillWritten());
        Verification verification = progress.lastVerification();
        out.putBoolean(verification != null);
        if (verification != null) {
            out.putOptionalString(verification.token())
                    .putSigned(verification.completedMillis())
                    .putSigned(verification.itemsCompared())
                    .putSigned(verification.differences())
                    .putSigned(verification.repaired());
        }
        out.putBoolean(progress.problem() != null);
        if (progress.problem() != null) {
            out.putString(progress.problem().reason())
                    .putString(progress.problem().message());
        }
        return out.putOptional(checkpoint.position());
    }

    public static MigrationCheckpoint getCheckpoint(BinaryReader in) {
        expectVersion(in, "migration checkpoint");
        MigrationProgress progress = new MigrationProgress(
                in.getCode(PHASES, "migration phase"),
                in.getOptionalString(),
                new Copied(in.getSigned(), in.getSigned(), in.getInt(), in.getInt()),
                in.getSigned(),
                in.getSigned(),
                in.getSigned(),
                in.getSigned(),
                in.getBoolean(),
                in.getBoolean() ? getVerification(in) : null,
                in.getBoolean() ? new Problem(in.getString(), in.getString()) : null);
        return new MigrationCheckpoint(progress, in.getOptional());
    }

    private static Verification getVerification(BinaryReader in) {
        return new Verification(in.getOptionalString(), in.getSigned(), in.getSigned(), in.getSigned(), in.getSigned());
    }

    private static void expectVersion(BinaryReader in, String what) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException(what + " of unknown version " + version);
        }
    }
}
