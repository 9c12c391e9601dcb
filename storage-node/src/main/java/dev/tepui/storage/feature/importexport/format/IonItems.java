package dev.tepui.storage.feature.importexport.format;

import com.amazon.ion.IonReader;
import com.amazon.ion.IonType;
import dev.tepui.storage.model.item.InvalidNumberException;
import java.io.IOException;
import java.io.InputStream;

/** Reads items from Amazon Ion, either as top-level values, as in exports, or as the elements of a list. */
final class IonItems implements ItemReader {
    private static final String EXPECTED = "An item must be {Item: {…}}. Incremental exports cannot be imported";

    private final IonInput input;
    private final IonReader ion;
    private final IonValues values;
    private boolean inList;

    /** Reads the first bytes of {@code in}. */
    IonItems(InputStream in) throws IOException {
        input = IonInput.open(in);
        ion = input.reader();
        values = new IonValues(input, false);
    }

    @Override
    public Entry next() throws IOException {
        return IonValues.mapErrors(() -> {
            IonType type = nextType();
            if (type == null) {
                return null;
            }
            int depth = ion.getDepth();
            try {
                return read(type);
            } catch (IonValues.RejectedException | InvalidNumberException e) {
                input.skipTo(depth);
                return Entry.rejected(e.getMessage());
            }
        });
    }

    /** Advances to the next item, stepping into and out of lists. Returns null at the end. */
    private IonType nextType() {
        IonType type = input.next();
        while (type == null && inList || type == IonType.LIST && !inList) {
            if (inList) {
                ion.stepOut();
            } else {
                ion.stepIn();
            }
            inList = !inList;
            type = input.next();
        }
        return type;
    }

    private Entry read(IonType type) {
        Entry entry = Entry.rejected(EXPECTED);
        if (type != IonType.STRUCT || ion.isNullValue()) {
            return entry;
        }
        ion.stepIn();
        for (IonType member = input.next(); member != null; member = input.next()) {
            if ("Item".equals(ion.getFieldName()) && member == IonType.STRUCT && !ion.isNullValue()) {
                entry = Entry.item(values.item());
            }
        }
        ion.stepOut();
        return entry;
    }
}
