package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.ItemSize;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Parses CSV rows according to RFC 4180. A malformed or oversized row is rejected, and reading resumes in the next
 * line. Each line that an unclosed quote has swallowed is reported as a rejected row. Not thread-safe.
 */
final class CsvRows {
    /**
     * A parsed row, or its parse error.
     *
     * @param line the row's first line number, starting at 1
     * @param problem the error; null if the row is valid
     */
    record Row(long line, List<String> fields, String problem) {
        /** Returns whether the row is valid and all its fields are blank. */
        boolean isEmpty() {
            return problem == null && fields.stream().allMatch(String::isBlank);
        }
    }

    private static final int END = -1;

    /** An item of 400 KB fits, with its delimiters and with keys that are longer as text than stored. */
    private static final int ROW_MAX_CHARACTERS = 512 * 1024;

    private final Reader in;
    private final char delimiter;
    private long line = 1;
    private int next;

    /** The characters of the current row, delimiters included. */
    private int characters;

    /** The line in which the current field begins. */
    private long fieldLine;

    /** The later lines of the current field that are not blank, by their distance from {@link #fieldLine}. */
    private final BitSet swallowed = new BitSet();

    /** The next of these lines to report as lost, or −1. */
    private int lost = -1;

    /** {@code in} should be buffered. */
    CsvRows(Reader in, char delimiter) throws IOException {
        this.in = in;
        this.delimiter = delimiter;
        this.next = in.read();
    }

    /** The next row; null at the end. */
    Row next() throws IOException {
        if (lost >= 0) {
            long lostLine = fieldLine + lost;
            lost = swallowed.nextSetBit(lost + 1);
            return new Row(
                    lostLine, null, "the line was read as part of the quoted field that begins in line " + fieldLine);
        }
        if (next == END) {
            return null;
        }
        long first = line;
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        characters = 0;
        while (true) {
            field.setLength(0);
            fieldLine = line;
            swallowed.clear();
            String problem = next == '"' ? quoted(field) : plain(field);
            if (problem == null && ++characters > ROW_MAX_CHARACTERS) {
                problem = ItemSize.TOO_LARGE;
            }
            if (problem != null) {
                return rejected(first, problem);
            }
            fields.add(field.isEmpty() ? "" : field.toString());
            if (next != delimiter) {
                skipLine();
                return new Row(first, fields, null);
            }
            advance();
        }
    }

    /** Skips the rest of the line. The other lines that the field has swallowed follow as rows of their own. */
    private Row rejected(long first, String problem) throws IOException {
        skipLine();
        lost = swallowed.nextSetBit(1);
        if (lost < 0) {
            return new Row(first, null, problem);
        }
        return new Row(
                first,
                null,
                "a quote is not closed, so lines " + first + " to " + (fieldLine + swallowed.length() - 1)
                        + " are not imported; close it, and double each quote inside a quoted field");
    }

    /** Reads up to a delimiter or the end of the line. */
    private String plain(StringBuilder field) throws IOException {
        while (!isAtFieldEnd() && characters <= ROW_MAX_CHARACTERS) {
            if (next == '"') {
                return "a field that contains a quote must be in quotes, and the quote inside doubled";
            }
            append(field);
        }
        return null;
    }

    private String quoted(StringBuilder field) throws IOException {
        advance();
        while (next != END && characters <= ROW_MAX_CHARACTERS) {
            if (next == '"') {
                advance();
                if (next != '"') {
                    return isAtFieldEnd() ? null : "something follows a closing quote; a quote inside must be doubled";
                }
            }
            append(field);
        }
        return next == END ? "a quote is never closed" : null;
    }

    private void append(StringBuilder field) throws IOException {
        field.append((char) next);
        characters++;
        advance();
    }

    private boolean isAtFieldEnd() {
        return next == END || next == delimiter || next == '\n' || next == '\r';
    }

    /** Advances to the start of the next line. */
    private void skipLine() throws IOException {
        long current = line;
        while (next != END && line == current) {
            advance();
        }
    }

    private void advance() throws IOException {
        int passed = next;
        next = in.read();
        // Old spreadsheets end lines with a carriage return alone.
        if (passed == '\n' || passed == '\r' && next != '\n') {
            line++;
        } else if (line > fieldLine && passed != delimiter && !Character.isWhitespace(passed)) {
            swallowed.set((int) (line - fieldLine));
        }
    }
}
