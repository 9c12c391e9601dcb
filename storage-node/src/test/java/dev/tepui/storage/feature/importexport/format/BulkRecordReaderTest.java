package dev.tepui.storage.feature.importexport.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which mistakes fail one record of a bulk put, and which end its object. Backticks stand for double quotes. */
class BulkRecordReaderTest {
    private static final ApiModel MODEL = ApiModel.load(Set.of("PutItem", "DescribeLimits"));

    /** Reads the text and a valid record after it. Returns {@code ok}, {@code failed} or {@code ended} for each. */
    private static String outcomes(String format, String text) {
        boolean isIon = format.equals("ion");
        String all = text + (isIon ? " {Item: {a: 1.}}" : "{`Item`:{`a`:{`N`:`1`}}}");
        // Latin-1 turns each character beyond ASCII into invalid UTF-8.
        InputStream in = new ByteArrayInputStream(all.replace('`', '"').getBytes(StandardCharsets.ISO_8859_1));
        List<String> outcomes = new ArrayList<>();
        try {
            BulkRecordReader reader = isIon ? BulkRecordReader.ofIon(in) : BulkRecordReader.ofJson(in, MODEL);
            for (BulkRecord record = reader.next(); record != null; record = reader.next()) {
                outcomes.add(record.problem() == null ? "ok" : "failed");
            }
        } catch (IOException unreadable) {
            assertThat(unreadable.getMessage()).isNotBlank();
            outcomes.add("ended");
        }
        return String.join(" ", outcomes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            json | {`Item`:{`a`:{`S`:`}\\`:{\\\\`}}}                                     | ok ok
            json | {`Item`:{},`ConditionExpression`:null}                            | ok ok
            json | {`Item`:{},`ExpressionAttributeValues`:{`:a`:{`SS`:[]}}}          | ok ok
            json | {`Item`:{`a`:{`SS`:[]}}}                                          | failed ok
            json | {`Item`:{`a`:{`N`:`1e999`}}}                                      | failed ok
            json | {`Item`:{`a`:{`N`:`one`}}}                                        | ended
            json | {`Item`:{`a`:{`B`:`?`}}}                                          | ended
            json | {`Item`:{`a`:{`X`:`1`}}}                                          | ended
            json | {`Item`:{`a`:{`S`:`é`}}}                                          | ended
            json | {`Item`:{},`Item`:{}}                                             | ended
            json | {`Item`:{},`Other`:1}                                             | ended
            json | {`Keys`:{}}                                                       | ended
            json | {`Item`:{}                                                        | ended
            json | {`Item`:{}},                                                      | ok ended
            ion  | $ion_1_0 {Item: {a: null, b: {{AQ==}}, c: $dynamodb_SS::[`x`]}}   | ok ok
            ion  | {Item: {}, ExpressionAttributeValues: {`:a`: $dynamodb_SS::[]}}   | ok ok
            ion  | {Item: {a: {b: $dynamodb_NS::[]}}, ConditionExpression: `a = b`}  | failed ok
            ion  | {Item: {a: 1}}                                                    | ended
            ion  | {Item: {a: null.string}}                                          | ended
            ion  | {Item: {a: other::[]}}                                            | ended
            ion  | {Item: {}, Item: {}}                                              | ended
            ion  | {Item: {}, Other: 1.}                                             | ended
            ion  | {ConditionExpression: `a = b`}                                    | ended
            ion  | [{Item: {}}]                                                      | ended
            """)
    void shouldClassifyMistakesAsDynamoDbDoes(String format, String text, String expected) {
        assertThat(outcomes(format, text)).isEqualTo(expected);
    }

    @Test
    void shouldSkipARecordWhoseValuesTogetherNeedTooMuchMemory() {
        String list = "{`L`:[" + "{`M`:{`a`:{`NULL`:true}}},".repeat(30_000) + "{`NULL`:true}]}";
        StringBuilder values = new StringBuilder("`:last`:" + list);
        for (int i = 0; i < 12; i++) {
            values.append(",`:v").append(i).append("`:").append(list);
        }

        assertThat(outcomes("json", "{`Item`:{},`ExpressionAttributeValues`:{" + values + "}}"))
                .isEqualTo("failed ok");
    }

    @Test
    void shouldSkipAnOversizedRecord() {
        assertThat(outcomes("json", "{`Item`:{`a`:{`S`:`" + "x".repeat(17 << 20) + "`}}}"))
                .isEqualTo("failed ok");
    }

    @Test
    void shouldReadTheConditionOfAnIonRecord() throws IOException {
        String text = "{Item: {}, ConditionExpression: \"#r < :r\", ExpressionAttributeNames: {'#r': \"rev\"},"
                + " ExpressionAttributeValues: {':r': 4.}}";

        BulkRecord record = BulkRecordReader.ofIon(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                .next();

        Map<String, AttributeValue> values = Map.of(":r", new AttributeValue.N(BigDecimal.valueOf(4)));
        assertThat(record).isEqualTo(new BulkRecord(Map.of(), "#r < :r", Map.of("#r", "rev"), values, null));
    }
}
