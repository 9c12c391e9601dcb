package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import java.io.IOException;
import java.io.InputStream;

/** The file format of an import. */
public sealed interface InputFormat {
    /** Reads items; the caller closes the stream. */
    ItemReader open(InputStream in) throws IOException;

    /** DynamoDB JSON with one item per line, as in exports. */
    record DynamoDbJson(Shape line) implements InputFormat {
        /** {@code model} must have been loaded with all operations of this version. */
        public static DynamoDbJson of(ApiModel model) {
            Shape.Member item = model.input("PutItem").require("Item");
            return new DynamoDbJson(model.input("DescribeLimits").with(item));
        }

        @Override
        public ItemReader open(InputStream in) throws IOException {
            return new JsonItems(Utf8.of(in), line);
        }
    }

    /** Amazon Ion, as in exports, or a list of items. */
    record Ion() implements InputFormat {
        @Override
        public ItemReader open(InputStream in) throws IOException {
            return new IonItems(Utf8.of(in));
        }
    }

    /** CSV, as exported by a spreadsheet or database. */
    record Csv(CsvOptions options) implements InputFormat {
        @Override
        public ItemReader open(InputStream in) throws IOException {
            return new CsvItems(Utf8.of(in), options);
        }
    }
}
