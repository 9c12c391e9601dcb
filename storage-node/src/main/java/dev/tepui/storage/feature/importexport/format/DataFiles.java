package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.wire.json.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;

/**
 * Writes one part of an export as gzip-compressed data files, and uploads each file when it reaches its target size.
 * Deterministic: identical lines produce identical files. Buffers a few MiB. Not thread-safe.
 */
public final class DataFiles {
    private static final int FILE_BYTES = 8 << 20;

    /** Roughly the most by which a single line can grow a data file. */
    private static final int BUFFER_BYTES = 64 * 1024;

    private final ObjectStore bucket;
    private final ExportFolder folder;
    private final ExportLines.Format format;
    private final int part;
    private final ExportLines lines;
    private final JsonText manifest = new JsonText();
    private final ByteArrayOutputStream list = new ByteArrayOutputStream();

    private int files;
    private long items;
    private ByteArrayOutputStream content;
    private GZIPOutputStream file;

    /** Starts part {@code part} of an export. */
    public DataFiles(ObjectStore bucket, ExportFolder folder, ExportLines.Format format, int part) {
        this.bucket = bucket;
        this.folder = folder;
        this.format = format;
        this.part = part;
        this.lines = format.lines();
        open();
    }

    private void open() {
        try {
            items = 0;
            content = new ByteArrayOutputStream(BUFFER_BYTES);
            file = new GZIPOutputStream(content, BUFFER_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds an item, in the value encoding. */
    public void add(Bytes item) {
        try {
            lines.write(file, item);
            added();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the net change of an item. */
    public void add(ExportLines.ChangedItem change) {
        try {
            lines.write(file, change);
            added();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void added() throws IOException {
        items++;
        if (content.size() >= FILE_BYTES) {
            store();
            open();
        }
    }

    private void store() throws IOException {
        file.close();
        byte[] compressed = content.toByteArray();
        String name = folder.data(part + "/" + files, compressed, format.extension() + ".gz");
        bucket.putOnce(name, compressed);
        files++;
        byte[] checksum = Digests.md5(compressed);
        manifest.beginObject()
                .member("itemCount", items)
                .member("md5Checksum", Base64.getEncoder().encodeToString(checksum))
                .member("etag", HexFormat.of().formatHex(checksum))
                .member("dataFileS3Key", name)
                .endObject();
        list.write(manifest.array(), 0, manifest.length());
        list.write('\n');
        manifest.clear();
    }

    /**
     * Uploads the last file and returns this part's lines of the file manifest. A part without items gets one empty
     * file.
     */
    public byte[] finish() {
        try {
            if (items > 0 || files == 0) {
                store();
            }
            return list.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
