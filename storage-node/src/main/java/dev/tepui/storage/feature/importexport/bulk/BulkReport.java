package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.json.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.BiConsumer;
import java.util.zip.GZIPOutputStream;

/**
 * Writes one worker's report of one kind, as gzip-compressed files with a line of JSON for each record. Buffers a few
 * MiB. Not thread-safe.
 */
public final class BulkReport {
    /** The kinds of report. The constants have DynamoDB's names. */
    public enum Kind {
        /** Invalid records and unreadable objects. */
        ERROR("errors"),
        /** Records whose condition failed. */
        CONDITION_CHECK_FAILURE("condition-check-failures");

        private final String folder;

        Kind(String folder) {
            this.folder = folder;
        }
    }

    /**
     * What a report states about a record.
     *
     * @param source the ARN of the input object
     * @param index the zero-based number of the record in it; {@link #WHOLE_OBJECT} for a problem that ends the object
     * @param newItem the record's item in the value encoding, or null
     * @param oldItem the item that failed the condition, or null
     */
    public record Line(String source, long index, String message, Bytes newItem, Bytes oldItem) {
        /** In place of an index. */
        public static final long WHOLE_OBJECT = -1;
    }

    private static final int FILE_BYTES = 2 << 20;
    private static final int BUFFER_BYTES = 16 * 1024;

    /** Some messages quote a value, which can be very large. */
    private static final int MESSAGE_MAX_LENGTH = 2000;

    private final String nameStart;
    private final BiConsumer<String, byte[]> upload;
    private final JsonText json = new JsonText();
    private ByteArrayOutputStream content;

    /** Null while no line is buffered. */
    private GZIPOutputStream file;

    private int files;

    /**
     * Starts an empty report.
     *
     * @param folder see {@link BulkPutRequest.Output#folder}
     * @param worker a number that no other writer of the job's reports has
     * @param upload stores a file under a name
     */
    public BulkReport(Kind kind, String folder, long worker, BiConsumer<String, byte[]> upload) {
        this.nameStart = folder + "-" + worker + "/output/" + kind.folder + "/output-";
        this.upload = upload;
    }

    /** Adds a line, and uploads the file if it is full. */
    public void add(Line line) {
        format(line);
        try {
            if (file == null) {
                content = new ByteArrayOutputStream(BUFFER_BYTES);
                file = new GZIPOutputStream(content, BUFFER_BYTES);
            }
            file.write(json.array(), 0, json.length());
            file.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (content.size() >= FILE_BYTES) {
            flush();
        }
    }

    private void format(Line line) {
        json.clear();
        json.beginObject().name("itemLocation").beginObject().member("inputSourceArn", line.source());
        if (line.index() != Line.WHOLE_OBJECT) {
            json.member("itemIndex", line.index());
        }
        String message = line.message();
        json.endObject()
                .name("errorMessages")
                .beginArray()
                .string(message.length() > MESSAGE_MAX_LENGTH ? message.substring(0, MESSAGE_MAX_LENGTH) : message)
                .endArray();
        formatImage("newImage", line.newItem());
        formatImage("oldImage", line.oldItem());
        json.endObject();
    }

    private void formatImage(String name, Bytes itemOrNull) {
        if (itemOrNull != null) {
            json.name(name).beginObject().name("Item").item(itemOrNull).endObject();
        }
    }

    /** Uploads the buffered lines, if there are any. */
    public void flush() {
        if (file == null) {
            return;
        }
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] compressed = content.toByteArray();
        file = null;
        content = null;
        upload.accept(nameStart + files++ + ".json.gz", compressed);
    }
}
