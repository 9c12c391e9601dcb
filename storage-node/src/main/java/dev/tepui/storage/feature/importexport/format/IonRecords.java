package dev.tepui.storage.feature.importexport.format;

import com.amazon.ion.IonReader;
import com.amazon.ion.IonType;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.InvalidNumberException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the records of a bulk put from a sequence of Amazon Ion values. */
final class IonRecords implements BulkRecordReader {
    private final IonInput input;
    private final IonReader ion;
    private final IonValues values;

    IonRecords(IonInput input) {
        this.input = input;
        this.ion = input.reader();
        this.values = new IonValues(input, true);
    }

    @Override
    public BulkRecord next() throws IOException {
        return IonValues.mapErrors(() -> {
            IonType type = input.next();
            return type == null ? null : read(type);
        });
    }

    private BulkRecord read(IonType type) {
        require(type, IonType.STRUCT, "A record");
        Set<String> seen = new HashSet<>();
        Map<String, Map<String, AttributeValue>> structs = new HashMap<>();
        Map<String, String> problems = new HashMap<>();
        String condition = null;
        ion.stepIn();
        for (IonType member = input.next(); member != null; member = input.next()) {
            String name = String.valueOf(ion.getFieldName());
            if (!BulkRecord.MEMBERS.contains(name) || !seen.add(name)) {
                throw IonValues.unreadable(BulkRecord.unexpected(name));
            }
            if (name.equals(BulkRecord.CONDITION)) {
                require(member, IonType.STRING, name);
                condition = ion.stringValue();
                continue;
            }
            require(member, IonType.STRUCT, name);
            try {
                structs.put(name, values.item());
            } catch (IonValues.RejectedException | InvalidNumberException e) {
                input.skipTo(1);
                problems.put(name, e.getMessage());
            }
        }
        ion.stepOut();
        if (!seen.contains(BulkRecord.ITEM)) {
            throw IonValues.unreadable(BulkRecord.EXPECTED);
        }
        for (String member : condition == null ? List.of(BulkRecord.ITEM) : BulkRecord.MEMBERS) {
            if (problems.containsKey(member)) {
                return BulkRecord.rejected(problems.get(member));
            }
        }
        return new BulkRecord(
                structs.get(BulkRecord.ITEM),
                condition,
                names(structs.get(BulkRecord.NAMES)),
                structs.get(BulkRecord.VALUES),
                null);
    }

    private void require(IonType actual, IonType expected, String subject) {
        if (actual != expected || ion.isNullValue()) {
            throw IonValues.unreadable(subject + " must be of the Ion type " + expected);
        }
    }

    private static Map<String, String> names(Map<String, AttributeValue> structOrNull) {
        if (structOrNull == null) {
            return null;
        }
        Map<String, String> names = new LinkedHashMap<>();
        structOrNull.forEach((placeholder, value) -> {
            if (!(value instanceof AttributeValue.S(var name))) {
                throw IonValues.unreadable(BulkRecord.NAMES + " must contain only strings");
            }
            names.put(placeholder, name);
        });
        return names;
    }
}
