package dev.tepui.storage.feature.importexport.format;

import com.amazon.ion.IonType;
import com.amazon.ion.IonWriter;
import com.amazon.ion.system.IonTextWriterBuilder;
import com.amazon.ion.system.IonWriterBuilder;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.SetOrder;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Writes items as Amazon Ion text, one per line. Each line can be parsed on its own. */
final class IonLines implements ExportLines {
    /** Annotations that mark a list as a string, number or binary set. */
    static final String STRING_SET = "$dynamodb_SS";

    static final String NUMBER_SET = "$dynamodb_NS";
    static final String BINARY_SET = "$dynamodb_BS";

    private static final String BEGINNING = "$ion_1_0 ";
    private static final long MICROS = 1000;

    private static final IonTextWriterBuilder WRITERS = IonTextWriterBuilder.standard()
            .withInitialIvmHandling(IonWriterBuilder.InitialIvmHandling.SUPPRESS)
            .immutable();

    private final StringBuilder line = new StringBuilder();

    /** Writes a value at the writer's current position. */
    @FunctionalInterface
    private interface Content {
        void write(IonWriter ion) throws IOException;
    }

    @Override
    public void write(OutputStream out, Bytes item) throws IOException {
        write(out, ion -> {
            ion.stepIn(IonType.STRUCT);
            item(ion, "Item", item);
            ion.stepOut();
        });
    }

    @Override
    public void write(OutputStream out, ChangedItem change) throws IOException {
        write(out, ion -> {
            ion.stepIn(IonType.STRUCT);
            ion.setFieldName("Record");
            ion.stepIn(IonType.STRUCT);
            ion.setFieldName("Keys");
            struct(ion, change.keys());
            ion.setFieldName("Metadata");
            ion.stepIn(IonType.STRUCT);
            ion.setFieldName("WriteTimestampMicros");
            ion.writeDecimal(BigDecimal.valueOf(change.writtenAtMillis() * MICROS));
            ion.stepOut();
            item(ion, "OldImage", change.oldItem());
            item(ion, "NewImage", change.newItem());
            ion.stepOut();
            ion.stepOut();
        });
    }

    private void write(OutputStream out, Content content) throws IOException {
        line.append(BEGINNING);
        try (IonWriter ion = WRITERS.build(line)) {
            content.write(ion);
        }
        out.write(line.append('\n').toString().getBytes(StandardCharsets.UTF_8));
        line.setLength(0);
    }

    private static void item(IonWriter ion, String name, Bytes itemOrNull) throws IOException {
        if (itemOrNull != null) {
            ion.setFieldName(name);
            struct(ion, ItemCodec.decode(itemOrNull.array()).attributes());
        }
    }

    private static void struct(IonWriter ion, Map<String, AttributeValue> values) throws IOException {
        ion.stepIn(IonType.STRUCT);
        for (Map.Entry<String, AttributeValue> entry : values.entrySet()) {
            ion.setFieldName(entry.getKey());
            value(ion, entry.getValue());
        }
        ion.stepOut();
    }

    private static void value(IonWriter ion, AttributeValue value) throws IOException {
        switch (value) {
            case AttributeValue.S(String text) -> ion.writeString(text);
            case AttributeValue.N(BigDecimal number) -> ion.writeDecimal(number);
            case AttributeValue.B(Bytes bytes) -> ion.writeBlob(bytes.array());
            case AttributeValue.Bool(boolean bool) -> ion.writeBool(bool);
            case AttributeValue.Null() -> ion.writeNull();
            case AttributeValue.M(var values) -> struct(ion, values);
            case AttributeValue.L(var values) -> {
                ion.stepIn(IonType.LIST);
                for (AttributeValue element : values) {
                    value(ion, element);
                }
                ion.stepOut();
            }
            case AttributeValue.SS(var texts) -> {
                beginSet(ion, STRING_SET);
                for (String text : SetOrder.ofStrings(texts)) {
                    ion.writeString(text);
                }
                ion.stepOut();
            }
            case AttributeValue.NS(var numbers) -> {
                beginSet(ion, NUMBER_SET);
                for (BigDecimal number : SetOrder.of(numbers)) {
                    ion.writeDecimal(number);
                }
                ion.stepOut();
            }
            case AttributeValue.BS(var binaries) -> {
                beginSet(ion, BINARY_SET);
                for (Bytes bytes : SetOrder.of(binaries)) {
                    ion.writeBlob(bytes.array());
                }
                ion.stepOut();
            }
        }
    }

    private static void beginSet(IonWriter ion, String type) throws IOException {
        ion.setTypeAnnotations(type);
        ion.stepIn(IonType.LIST);
    }
}
