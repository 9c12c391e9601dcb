package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;

/**
 * The wire format of {@link WrittenKeys}.
 *
 * <pre>
 * index 8 · first hash 2 · last hash 2 · complete 1 · count varint · table 4 … · count varint · fingerprint 8 …
 * </pre>
 */
public final class WrittenKeysCodec {
    private WrittenKeysCodec() {}

    public static byte[] encode(WrittenKeys written) {
        BinaryWriter out =
                new BinaryWriter(32 + Long.BYTES * written.fingerprints().size());
        return out.putLong(written.index())
                .putShort(written.firstHash())
                .putShort(written.lastHash())
                .putBoolean(written.isComplete())
                .putList(written.tables(), out::putInt)
                .putList(written.fingerprints(), out::putLong)
                .toByteArray();
    }

    public static WrittenKeys decode(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        WrittenKeys written = new WrittenKeys(
                in.getLong(),
                in.getShort(),
                in.getShort(),
                in.getBoolean(),
                in.getList(BinaryReader::getInt),
                in.getList(BinaryReader::getLong));
        in.expectEnd();
        return written;
    }
}
