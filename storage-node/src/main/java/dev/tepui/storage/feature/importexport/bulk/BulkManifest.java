package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.wire.json.JsonText;
import java.io.ByteArrayOutputStream;

/** Builds the manifest of a bulk put, which has one line of JSON for each input object. Not thread-safe. */
public final class BulkManifest {
    /** How much of an object has been processed. The constants have DynamoDB's names. */
    public enum Status {
        /** All of its records. */
        FULLY_PROCESSED,
        /** Some of its records. */
        PARTIALLY_PROCESSED,
        /** None of its records. */
        NOT_PROCESSED,
        /** It is not known. */
        NOT_AVAILABLE
    }

    /** The outcome for an object, of which exactly the first {@code records} have been processed. */
    public record Outcome(Status status, long records) {
        /** For an object of which any part may have been written. */
        public static final Outcome UNKNOWN = new Outcome(Status.NOT_AVAILABLE, 0);

        /** For an object that has been read to its end. */
        public static Outcome complete(long records) {
            return new Outcome(Status.FULLY_PROCESSED, records);
        }

        /** For an object that has not been read to its end. */
        public static Outcome incomplete(long records) {
            return new Outcome(records == 0 ? Status.NOT_PROCESSED : Status.PARTIALLY_PROCESSED, records);
        }
    }

    private final BulkPutRequest.Input input;
    private final JsonText line = new JsonText();
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();

    public BulkManifest(BulkPutRequest.Input input) {
        this.input = input;
    }

    /** The name of a job's manifest in the output bucket. */
    public static String name(BulkPutRequest.Output output, String job) {
        return output.folder(job) + "/manifest-files.json";
    }

    /** The most bytes that the line of an object can take. */
    public int maxBytes(ObjectStore.Entry object) {
        format(object, Outcome.incomplete(Long.MAX_VALUE));
        return line.length() + 1;
    }

    /** Adds the line of an object. */
    public void add(ObjectStore.Entry object, Outcome outcome) {
        format(object, outcome);
        lines.write(line.array(), 0, line.length());
        lines.write('\n');
    }

    private void format(ObjectStore.Entry object, Outcome outcome) {
        line.clear();
        line.beginObject()
                .member("inputSourceArn", input.arnOf(object.name()))
                .member("etag", object.etag())
                .member("fileProcessingStatus", outcome.status().name());
        if (outcome.status() != Status.NOT_AVAILABLE) {
            line.name("processedRanges").beginArray();
            if (outcome.records() > 0) {
                line.beginArray().number(0L).number(outcome.records() - 1).endArray();
            }
            line.endArray();
        }
        line.endObject();
    }

    /** The content of the manifest. */
    public byte[] toBytes() {
        return lines.toByteArray();
    }
}
