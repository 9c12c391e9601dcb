package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The manifest of an exported Raft snapshot directory: file {@code manifest}, version 01 · group 4 · index 8 · term 8 ·
 * files varint · names · CRC-32C 4 of all before. A group that has taken part in a split uses version 02, in which the
 * names are followed by the hashes that it owns. On disk: never change.
 *
 * @param ownership null if the group has not taken part in a split
 */
public record SnapshotManifest(int group, StateMachine.Position position, List<String> files, HashOwnership ownership) {
    public static final String FILE = "manifest";

    private static final int VERSION = 1;
    private static final int WITH_HASHES = 2;

    void writeTo(Path file) throws IOException {
        BinaryWriter out = new BinaryWriter(256)
                .putByte(ownership == null ? VERSION : WITH_HASHES)
                .putInt(group)
                .putLong(position.index())
                .putLong(position.term());
        out.putStrings(files);
        if (ownership != null) {
            out.putBytes(ownership.encode());
        }
        Files.write(file, out.putChecksum().toByteArray());
    }

    static SnapshotManifest read(Path directory) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(directory.resolve(FILE));
        } catch (IOException e) {
            String message = "cannot read the manifest of the snapshot in " + directory;
            Damage.Cause cause = Damage.Cause.of(directory.resolve(FILE), e);
            Damage damage = new Damage(Damage.Extent.FILE, Damage.Finder.SNAPSHOT, directory.resolve(FILE));
            throw new DamageException(damage.withCause(cause), message, e);
        }
        // A newer layout may have another checksum, and must not be reported as damage.
        int version = new BinaryReader(bytes).getByte();
        if (version != VERSION && version != WITH_HASHES) {
            throw new EncodingException("snapshot of unknown version " + version + " in " + directory);
        }
        try {
            return decode(BinaryReader.ofChecksummed(bytes));
        } catch (EncodingException e) {
            throw new EncodingException("damaged manifest of the snapshot in " + directory + ": " + e.getMessage());
        }
    }

    private static SnapshotManifest decode(BinaryReader in) {
        int version = in.getByte();
        int group = in.getInt();
        StateMachine.Position position = new StateMachine.Position(in.getLong(), in.getLong());
        List<String> files = in.getList(BinaryReader::getString);
        byte[] ownership = version == VERSION ? null : in.getBytes();
        in.expectEnd();
        return new SnapshotManifest(
                group, position, List.copyOf(files), ownership == null ? null : HashOwnership.decode(group, ownership));
    }
}
