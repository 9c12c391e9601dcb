package dev.tepui.storage.feature.importexport.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.amazon.ion.IonReader;
import com.amazon.ion.IonWriter;
import com.amazon.ion.system.IonBinaryWriterBuilder;
import com.amazon.ion.system.IonReaderBuilder;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that real-world import files are read, or rejected with an explanation. */
class ItemReaderTest {
    private static final ApiModel MODEL = ApiModel.load(Set.of("PutItem", "DescribeLimits"));
    private static final InputFormat JSON = InputFormat.DynamoDbJson.of(MODEL);
    private static final InputFormat ION = new InputFormat.Ion();
    private static final CsvOptions OPTIONS =
            new CsvOptions(null, null, List.of("id"), List.of(new AttributeDefinition("id", KeyType.N)));
    private static final InputFormat CSV = new InputFormat.Csv(OPTIONS);

    private static final String PEOPLE = "id=1 name=Ann Lee | id=2 name=Zoë | id=3";

    @Test
    void shouldReadObjectsWithoutLineBreaksBetweenThem() throws IOException {
        assertThat(read(JSON, "\n  {\"Item\":{\"a\":{\"S\":\"}{\\\"\"}}}{\"Item\":{\"a\":{\"S\":\"2\"}}}\r\n\r\n"))
                .isEqualTo("a=}{\" | a=2");
    }

    @Test
    void shouldContinueAfterAnInvalidJsonItem() throws IOException {
        String lines = """
                {"Item":
                {"Keys":{"a":{"S":"1"}},"NewImage":{"a":{"S":"1"}}}
                {"Item":{"a":{"N":"one"}}}
                {"Item":{"a":{"SS":[]}}}
                {"Item":{"a":{"S":"good"}}}
                """;
        assertThat(read(JSON, lines)).isEqualTo("""
                This is not a JSON object: a line must be {"Item": {…}}, with one item in DynamoDB JSON | \
                There is no item: a line must be {"Item": {…}}, with one item in DynamoDB JSON. \
                Incremental exports cannot be imported | \
                The parameter cannot be converted to a numeric value: one | \
                One or more parameter values were invalid: An string set  may not be empty | \
                a=good""");
    }

    @Test
    void shouldReadIonAsAListOrAsTopLevelValues() throws IOException {
        String expected = "a=1 b=2.5 | a=2";
        assertThat(read(ION, "{Item:{a:\"1\",b:2.5}}\n$ion_1_0 {\"Item\": {\"a\": \"2\"}}"))
                .isEqualTo(expected);
        assertThat(read(ION, "$ion_1_0 [{Item:{a:\"1\",b:25d-1}}, {Item:{a:\"2\"}}]"))
                .isEqualTo(expected);
    }

    @Test
    void shouldContinueAfterAnInvalidIonItem() throws IOException {
        assertThat(read(ION, "{Item:{a:[{b:2000-01-01T}]}} {Record:{}} {Item:{a:$dynamodb_SS::[1]}} {Item:{a:\"2\"}}"))
                .isEqualTo("Attribute b has a value of the Ion type TIMESTAMP, which has no DynamoDB equivalent | "
                        + "An item must be {Item: {…}}. Incremental exports cannot be imported | "
                        + "A set must not be empty, and all its members must have the set's type | a=2");
        assertThatThrownBy(() -> read(ION, "id,name\n1,Ann")).hasMessageStartingWith("This is not Amazon Ion: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,name\n1,Ann Lee\n2,Zoë\n3,\n",
                "id;name\r\n1;Ann Lee\r\n2;Zoë\r\n3\r\n\r\n;\r\n ; \r\n",
                "\uFEFFid\tname\n1\t\"Ann Lee\"\n2\tZoë\n3\t",
                "\"id\"|\"name\"|\r1|\"Ann Lee\"|\r 2 |Zoë|\r3.0||"
            })
    void shouldReadCsvFromSpreadsheets(String file) throws IOException {
        assertThat(read(CSV, file)).isEqualTo(PEOPLE);
        // What Excel calls Unicode text.
        assertThat(read(CSV, "\uFEFF" + file.replace("\uFEFF", ""), StandardCharsets.UTF_16LE))
                .isEqualTo(PEOPLE);
    }

    @Test
    void shouldReadQuotedFields() throws IOException {
        assertThat(read(CSV, "id,name\n1,\"say \"\"hi\"\",\nnow\"\n")).isEqualTo("id=1 name=say \"hi\",\nnow");
    }

    @Test
    void shouldReportWhichRowCannotBeRead() throws IOException {
        String rows = "id,name\n1,5\" pipe\n2,\"a\"b\n3,a,b\n1,\"two\nlines\"\n\"1.234,5\",c\n7,d";
        assertThat(read(CSV, rows))
                .isEqualTo("Line 2: a field that contains a quote must be in quotes, and the quote inside doubled | "
                        + "Line 3: something follows a closing quote; a quote inside must be doubled | "
                        + "Line 4: field 3 has no column name; a field that contains the delimiter must be in quotes | "
                        + "id=1 name=two\nlines | "
                        + "Line 7: id must be a number such as 1234.5, and is 1.234,5: "
                        + "The parameter cannot be converted to a numeric value: 1.234,5 | id=7 name=d");
        assertThat(read(CSV, "id,name\n1,Köln\n2,b", StandardCharsets.ISO_8859_1))
                .isEqualTo("Line 2: field 2 is not in UTF-8; save the file as \"CSV UTF-8\" | id=2 name=b");
    }

    @Test
    void shouldUseTheDelimiterThatExcelDeclares() throws IOException {
        assertThat(read(CSV, "sep=;\r\nid;name\r\n1;a,b")).isEqualTo("id=1 name=a,b");
        assertThat(read(CSV, "\"SEP=:\"\nid:name\n1:a")).isEqualTo("id=1 name=a");
        assertThatThrownBy(() -> read(CSV, "sep=;\nID;name")).hasMessageStartingWith("Line 2 must name the columns");
    }

    @Test
    void shouldReportAnInvalidHeader() {
        assertThatThrownBy(() -> read(CSV, "Report 2026,\nid,name\n1,a"))
                .hasMessage("Line 1 must name the columns, and the key id is not among them: Report 2026 | "
                        + ". Names are case-sensitive; remove any lines above the header, or set HeaderList");
        assertThatThrownBy(() -> read(CSV, "id,name,name\n1,a,b")).hasMessage("Two columns are named name");
    }

    @Test
    void shouldTakeNamesAndDelimiterFromTheRequest() throws IOException {
        List<String> header = List.of("id", "name");
        InputFormat named = new InputFormat.Csv(new CsvOptions(null, header, List.of("id"), OPTIONS.attributes()));
        assertThat(read(named, "1;a\n2;c")).isEqualTo("id=1 name=a | id=2 name=c");
        InputFormat spaced = new InputFormat.Csv(new CsvOptions(' ', null, List.of("id"), OPTIONS.attributes()));
        assertThat(read(spaced, "id name\n1 a,b\n")).isEqualTo("id=1 name=a,b");
    }

    @Test
    void shouldRejectAHeaderThatIsNotUtf8() {
        assertThatThrownBy(() -> read(CSV, "id,Größe\n1,a", Charset.forName("windows-1252")))
                .hasMessage("Line 1: field 2 is not in UTF-8; save the file as \"CSV UTF-8\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void shouldReportEveryLineThatAnUnclosedQuoteSwallows(String end) throws IOException {
        String advice = " are not imported; close it, and double each quote inside a quoted field | ";
        String swallowed = ": the line was read as part of the quoted field that begins in line 2";

        assertThat(read(CSV, String.join(end, "id,name", "1,\"Ann", "2,Bob", "", "3,\"Cy\"", "4,Di")))
                .isEqualTo("Line 2: a quote is not closed, so lines 2 to 5" + advice + "Line 3" + swallowed
                        + " | Line 5" + swallowed + " | id=4 name=Di");
        assertThat(read(CSV, String.join(end, "id,name", "1,\"Ann", "2,Bob", "")))
                .isEqualTo("Line 2: a quote is not closed, so lines 2 to 3" + advice + "Line 3" + swallowed);
    }

    @Test
    void shouldExplainAnUnnamedFirstColumn() throws IOException {
        assertThat(read(CSV, ",id,name\n0,1,Ann"))
                .isEqualTo("Line 2: field 1 has no column name; name column 1 in the header, or remove it"
                        + " (pandas writes its index there unless you pass index=False)");
    }

    @Test
    void shouldNameTheAttributeThatIsNotDynamoDbJson() throws IOException {
        assertThat(read(JSON, "{\"id\":1}"))
                .startsWith("Attribute id is plain JSON.")
                .endsWith("convert the file");
        assertThat(read(JSON, "{\"Item\":{\"id\":{\"N\":\"1\"},\"name\":\"Ann\"}}"))
                .startsWith("Attribute name is plain JSON.");
        assertThat(read(JSON, "{\"Item\":{\"address\":{\"city\":\"Berlin\"}}}"))
                .startsWith("Attribute address is plain JSON.");
        assertThat(read(JSON, "{\"Item\":{\"a\":{\"M\":{\"b\":{\"L\":[{\"S\":\"\"},{\"N\":2}]}}}}}"))
                .isEqualTo("Attribute a.b[1]: the value of N must be a number in quotes, as in {\"N\": \"2\"}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadIonUpToTheLastByteOfAnItemInAListOfAnyLength(boolean isBinary) throws IOException {
        // The name, the list and 204,798 nulls take 409,600 bytes.
        String full = "{Item:{a:[" + "null,".repeat(204_798) + "]}},";
        String text = "{Item:{a:\"" + "x".repeat(400_000) + "\"}},";
        String file = "[" + full + full.replace("{a:", "{ab:") + text.repeat(10) + "]";

        ItemReader reader = ION.open(new ByteArrayInputStream(ion(file, isBinary)));

        assertThat(reader.next().problem()).isNull();
        assertThat(reader.next().problem()).isEqualTo("Item size has exceeded the maximum allowed size");
        for (int i = 0; i < 10; i++) {
            assertThat(reader.next().attributes()).containsOnlyKeys("a");
        }
        assertThat(reader.next()).isNull();
    }

    @Test
    void shouldRejectASymbolTableThatGrowsWithoutEnd() throws IOException {
        String append = "$ion_symbol_table::{imports:$ion_symbol_table,symbols:[\"%d" + "x".repeat(500_000) + "\"]} 1 ";
        String file = IntStream.range(0, 40).mapToObj(append::formatted).collect(Collectors.joining());

        assertThatThrownBy(() -> read(ION, file)).hasMessageContaining("symbol table takes more than 16 MiB");
    }

    /** A file that ends between two top-level values is complete. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JSON   | {"Item":{"a":{"S":"1"}}}{"Item":{"a":{"N":"22"}}} | 0 1 2
            text   | {Item:{a:"1"}}{Item:{a:22.}}                      | 0 1 2
            text   | [{Item:{a:"1"}},{Item:{a:22.}}]                   | 0 2
            binary | {Item:{a:"1"}}{Item:{a:22.}}                      | 0 0 0 1 2
            binary | [{Item:{a:"1"}},{Item:{a:22.}}]                   | 0 0 0 2
            """)
    void shouldNoticeThatAFileEndsInsideAValue(String kind, String text, String itemsOfCompleteFiles)
            throws IOException {
        byte[] file = ion(text, kind.equals("binary"));
        List<String> complete = new ArrayList<>();

        for (int length = 0; length <= file.length; length++) {
            int items = countItems(kind.equals("JSON") ? JSON : ION, Arrays.copyOf(file, length));
            if (items >= 0) {
                complete.add(Integer.toString(items));
            }
        }

        assertThat(String.join(" ", complete)).isEqualTo(itemsOfCompleteFiles);
    }

    /** Returns −1 if the file has an error. */
    private static int countItems(InputFormat format, byte[] file) {
        try {
            ItemReader reader = format.open(new ByteArrayInputStream(file));
            int items = 0;
            for (ItemReader.Entry entry = reader.next(); entry != null; entry = reader.next()) {
                if (entry.problem() != null) {
                    return -1;
                }
                items++;
            }
            return items;
        } catch (IOException unreadable) {
            return -1;
        }
    }

    private static byte[] ion(String text, boolean isBinary) throws IOException {
        if (!isBinary) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        ByteArrayOutputStream binary = new ByteArrayOutputStream();
        try (IonWriter writer = IonBinaryWriterBuilder.standard().build(binary);
                IonReader reader = IonReaderBuilder.standard().build(text)) {
            writer.writeValues(reader);
        }
        return binary.toByteArray();
    }

    private static String read(InputFormat format, String file) throws IOException {
        return read(format, file, StandardCharsets.UTF_8);
    }

    private static String read(InputFormat format, String file, Charset charset) throws IOException {
        ItemReader reader = format.open(new ByteArrayInputStream(file.getBytes(charset)));
        List<String> entries = new ArrayList<>();
        for (ItemReader.Entry entry = reader.next(); entry != null; entry = reader.next()) {
            entries.add(entry.problem() == null ? text(entry.attributes()) : entry.problem());
        }
        return String.join(" | ", entries);
    }

    private static String text(Map<String, AttributeValue> item) {
        return item.entrySet().stream()
                .map(attribute -> attribute.getKey() + "=" + text(attribute.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String text(AttributeValue value) {
        return switch (value) {
            case AttributeValue.S(String text) -> text;
            case AttributeValue.N(BigDecimal number) -> number.toPlainString();
            default -> value.toString();
        };
    }
}
