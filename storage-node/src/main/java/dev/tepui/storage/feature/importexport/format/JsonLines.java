package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.json.JsonText;
import java.io.IOException;
import java.io.OutputStream;

/** Writes items as DynamoDB JSON, one per line. */
final class JsonLines implements ExportLines {
    private static final long MICROS = 1000;

    private final JsonText line = new JsonText();

    @Override
    public void write(OutputStream out, Bytes item) throws IOException {
        line.beginObject();
        line.name("Item").item(item);
        end(out);
    }

    @Override
    public void write(OutputStream out, ChangedItem change) throws IOException {
        line.beginObject()
                .name("Metadata")
                .beginObject()
                .name("WriteTimestampMicros")
                .beginObject()
                .member("N", Long.toString(change.writtenAtMillis() * MICROS))
                .endObject()
                .endObject();
        line.name("Keys").item(change.keys());
        if (change.oldItem() != null) {
            line.name("OldImage").item(change.oldItem());
        }
        if (change.newItem() != null) {
            line.name("NewImage").item(change.newItem());
        }
        end(out);
    }

    private void end(OutputStream out) throws IOException {
        line.endObject();
        out.write(line.array(), 0, line.length());
        out.write('\n');
        line.clear();
    }
}
