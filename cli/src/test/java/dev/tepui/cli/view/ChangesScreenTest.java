package dev.tepui.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.cli.Golden;
import dev.tepui.cli.manifest.AttributeValues;
import java.io.IOException;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class ChangesScreenTest {
    private static final String PERIOD = "'FromTime': 1798034700, 'ToTime': 1798035600";

    private final ChangesScreen screen = new ChangesScreen(ZoneId.of("Europe/Berlin"));

    private static JsonNode job(String members) throws IOException {
        return new ObjectMapper().readTree(("{" + PERIOD + ", " + members + "}").replace('\'', '"'));
    }

    @Test
    void shouldShowChangesVersionsAndAnUndo() throws IOException {
        String chart = screen.chart(job("""
                'Steps': [{'Time': 1798034700, 'Inserts': 120, 'Updates': 3, 'Deletions': 0},
                  {'Time': 1798035000, 'Inserts': 110, 'Updates': 1900, 'Deletions': 100},
                  {'Time': 1798035300, 'Inserts': 0, 'Updates': 0, 'Deletions': 0}]"""));
        String versions = screen.versions(job("""
                'Versions': [{'Time': 1798034700},
                  {'Time': 1798034800, 'NewImage': {'id': {'S': 'ada'}, 'total': {'N': '12.5'}}},
                  {'Time': 1798035000, 'NewImage': {'id': {'S': 'ada'}, 'total': {'N': '0'}, 'a\\nb': {'L': []}}},
                  {'Time': 1798035100}]"""));
        String undo = screen.undo(job("""
                'Kind': 'DRY_RUN', 'Reverted': 1900, 'Restored': 100, 'Deleted': 0, 'Skipped': 1,
                'Samples': [{'Key': {'id': {'S': 'ada'}}, 'OldImage': {'total': {'N': '12.5'}},
                  'NewImage': {'total': {'N': '0'}, 'flag': {'BOOL': true}}}],
                'SkippedKeys': [{'id': {'S': 'bob'}}]"""));

        Golden.assertMatches("changes.txt", String.join("\n", chart, versions, undo));
    }

    @Test
    void shouldAcceptKeysWithAndWithoutTypes() {
        assertThat(AttributeValues.of(
                        "--key", "{\"a\": \"x\", \"b\": 0.1234567890123456789012, \"c\": {\"B\": \"AQ==\"}}"))
                .hasToString("{\"a\":{\"S\":\"x\"},\"b\":{\"N\":\"0.1234567890123456789012\"},\"c\":{\"B\":\"AQ==\"}}");
        assertThatThrownBy(() -> AttributeValues.of("--key", "ada")).hasMessageStartingWith("--key is not valid JSON");
    }
}
