package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.AttributeNames;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.InvalidNumberException;
import dev.tepui.storage.model.item.Numbers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads items from CSV: one item per row and one attribute per column. An empty field is an absent attribute, and a row
 * with only empty fields is skipped.
 */
final class CsvItems implements ItemReader {
    /** The delimiters that spreadsheets use, with the standard one first. */
    private static final char[] DELIMITERS = {',', ';', '\t', '|'};

    /** The first line with which Excel declares the delimiter. */
    private static final Pattern DECLARED_DELIMITER = Pattern.compile("\"?(?i:sep)=([,;:| \t])\"?");

    /** Maximum number of characters inspected to detect the delimiter. */
    private static final int HEADER_MAX_CHARACTERS = 64 * 1024;

    /** Replaces bytes that are not valid UTF-8. It does not occur in real text. */
    private static final String UNREADABLE = "\uFFFF";

    private final CsvOptions options;
    private final CsvRows rows;
    private final List<String> columns;

    CsvItems(InputStream utf8, CsvOptions options) throws IOException {
        this.options = options;
        BufferedReader in = new BufferedReader(new InputStreamReader(
                utf8,
                StandardCharsets.UTF_8
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(UNREADABLE)));
        String first = peekLine(in);
        Matcher declared = DECLARED_DELIMITER.matcher(first);
        boolean isDeclared = declared.matches();
        char detected = isDeclared ? declared.group(1).charAt(0) : detectDelimiter(first);
        this.rows = new CsvRows(in, Objects.requireNonNullElse(options.delimiter(), detected));
        if (isDeclared) {
            rows.next();
        }
        this.columns = options.header() == null ? header() : options.header();
    }

    private static String peekLine(BufferedReader in) throws IOException {
        in.mark(HEADER_MAX_CHARACTERS);
        StringBuilder line = new StringBuilder();
        for (int next = in.read();
                next >= 0 && next != '\n' && next != '\r' && line.length() < HEADER_MAX_CHARACTERS - 1;
                next = in.read()) {
            line.append((char) next);
        }
        in.reset();
        return line.toString();
    }

    private char detectDelimiter(String firstLine) throws IOException {
        for (char candidate : DELIMITERS) {
            CsvRows.Row first = new CsvRows(new StringReader(firstLine), candidate).next();
            if (first != null && first.problem() == null && fits(first.fields())) {
                return candidate;
            }
        }
        return DELIMITERS[0];
    }

    private boolean fits(List<String> first) {
        return options.header() == null
                ? first.stream().map(String::strip).toList().containsAll(options.key())
                : first.size() == options.header().size();
    }

    private List<String> header() throws IOException {
        CsvRows.Row first = rows.next();
        if (first == null) {
            return List.of();
        }
        String line = "Line " + first.line();
        if (first.problem() != null) {
            throw new IOException(line + " must name the columns, but " + first.problem());
        }
        List<String> names = first.fields().stream().map(String::strip).toList();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (name.contains(UNREADABLE)) {
                throw new IOException(line + ": " + notUtf8(i));
            }
            if (!name.isEmpty() && AttributeNames.problem(name) != null) {
                throw new IOException(line + ", field " + (i + 1) + ": " + AttributeNames.problem(name));
            }
        }
        for (String key : options.key()) {
            if (!names.contains(key)) {
                throw new IOException(line + " must name the columns, and the key " + key + " is not among them: "
                        + ItemReader.excerpt(String.join(" | ", names))
                        + ". Names are case-sensitive; remove any lines above the header, or set HeaderList");
            }
        }
        HashSet<String> seen = new HashSet<>();
        for (String name : names) {
            if (!name.isEmpty() && !seen.add(name)) {
                throw new IOException("Two columns are named " + ItemReader.excerpt(name));
            }
        }
        return names;
    }

    @Override
    public Entry next() throws IOException {
        CsvRows.Row row = rows.next();
        while (row != null && row.isEmpty()) {
            row = rows.next();
        }
        if (row == null) {
            return null;
        }
        try {
            String problem = row.problem() == null ? problem(row.fields()) : row.problem();
            return problem == null ? Entry.item(item(row.fields())) : rejected(row, problem);
        } catch (InvalidNumberException | IllegalArgumentException e) {
            return rejected(row, e.getMessage());
        }
    }

    private static Entry rejected(CsvRows.Row row, String problem) {
        return Entry.rejected("Line " + row.line() + ": " + problem);
    }

    private String problem(List<String> fields) {
        for (int i = 0; i < fields.size(); i++) {
            boolean isNamed = i < columns.size() && !columns.get(i).isEmpty();
            if (!isNamed && !fields.get(i).isEmpty()) {
                return "field " + (i + 1) + " has no column name; " + remedyForUnnamed(i);
            }
            if (fields.get(i).contains(UNREADABLE)) {
                return notUtf8(i);
            }
        }
        return null;
    }

    private String remedyForUnnamed(int field) {
        if (field >= columns.size()) {
            return "a field that contains the delimiter must be in quotes";
        }
        return "name column " + (field + 1) + " in the header, or remove it"
                + (field == 0 ? " (pandas writes its index there unless you pass index=False)" : "");
    }

    private static String notUtf8(int field) {
        return "field " + (field + 1) + " is not in UTF-8; save the file as \"CSV UTF-8\"";
    }

    private Map<String, AttributeValue> item(List<String> fields) {
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.get(i).isEmpty()) {
                item.put(columns.get(i), value(columns.get(i), fields.get(i)));
            }
        }
        return item;
    }

    private AttributeValue value(String column, String text) {
        return switch (options.typeOf(column)) {
            case S -> new AttributeValue.S(text);
            case N -> new AttributeValue.N(number(column, text.strip()));
            case B -> new AttributeValue.B(binary(column, text.strip()));
        };
    }

    private static Bytes binary(String column, String text) {
        try {
            return new Bytes(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(column + " must be in base64, and is " + ItemReader.excerpt(text), e);
        }
    }

    private static BigDecimal number(String column, String text) {
        try {
            return Numbers.parse(text);
        } catch (InvalidNumberException e) {
            throw new IllegalArgumentException(
                    column + " must be a number such as 1234.5, and is " + text + ": " + e.getMessage(), e);
        }
    }
}
