package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The state from which a follower resumes. The encoding is a format byte, then the fields compressed with zlib, because
 * shard IDs are long and similar.
 *
 * @param coveredMillis all changes before this time are in the copy or have been delivered
 */
record StreamCheckpoint(StreamOrigin origin, long coveredMillis, ShardLineage lineage) {
    private static final int FORMAT = 1;

    Bytes encode() {
        BinaryWriter out = new BinaryWriter(1024)
                .putString(origin.streamArn())
                .putVarint(origin.sinceMillis())
                .putBoolean(origin.isExport())
                .putVarint(coveredMillis);
        List<Shard> shards = lineage.shards();
        out.putVarint(shards.size());
        for (Shard shard : shards) {
            out.putString(shard.id())
                    .putOptionalString(shard.parentId())
                    .putOptionalString(shard.firstSequence())
                    .putOptionalString(shard.lastSequence())
                    .putVarint(shard.recordMillis())
                    .putVarint(shard.finishedMillis())
                    .putBoolean(shard.isUnlisted());
        }
        out.putStrings(lineage.presumedTrimmed());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(FORMAT);
        try (OutputStream compressed = new DeflaterOutputStream(bytes)) {
            compressed.write(out.buffer(), 0, out.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Bytes(bytes.toByteArray());
    }

    static StreamCheckpoint decode(Bytes checkpoint) {
        InputStream bytes = new ByteArrayInputStream(checkpoint.array());
        try (InputStream fields = new InflaterInputStream(bytes)) {
            int format = bytes.read();
            if (format != FORMAT) {
                throw new IllegalArgumentException("unknown format of a stream checkpoint: " + format);
            }
            BinaryReader in = new BinaryReader(fields.readAllBytes());
            StreamCheckpoint decoded = new StreamCheckpoint(
                    new StreamOrigin(in.getString(), in.getVarint(), in.getBoolean()),
                    in.getVarint(),
                    new ShardLineage(in.getList(StreamCheckpoint::shard), in.getList(BinaryReader::getString)));
            in.expectEnd();
            return decoded;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Shard shard(BinaryReader in) {
        return new Shard(
                in.getString(),
                in.getOptionalString(),
                in.getOptionalString(),
                in.getOptionalString(),
                in.getVarint(),
                in.getVarint(),
                in.getBoolean());
    }
}
