package dev.tepui.storage.wire.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.sink.consumer.ChangeEventsTest;
import dev.tepui.storage.feature.sink.lambda.LambdaRecords;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterCriteriaTest {
    private final LambdaRecords records = new LambdaRecords(ChangeEventsTest.ORDERS, ViewType.NEW_AND_OLD_IMAGES, "r");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"eventName":["INSERT","REMOVE"]}                                                 | INSERT REMOVE
            {"dynamodb":{"NewImage":{"state":{"S":["paid"]}}}}                                | MODIFY
            {"dynamodb":{"NewImage":{"state":{"S":[{"prefix":"ne"}]}}}}                       | INSERT
            {"dynamodb":{"NewImage":{"state":{"S":[{"anything-but":["new"]}]}}}}              | MODIFY
            {"dynamodb":{"OldImage":{"state":{"S":[{"exists":false}]}}}}                      | INSERT
            {"dynamodb":{"Keys":{"sk":{"N":["42"]}}}}                                         | INSERT MODIFY REMOVE
            {"dynamodb":{"Keys":{"sk":{"N":[{"numeric":[">",1]}]}}}}                          | ''
            {"userIdentity":{"type":["Service"],"principalId":["dynamodb.amazonaws.com"]}}    | REMOVE
            {"$or":[{"eventName":["INSERT"]},{"userIdentity":{"type":["Service"]}}]}          | INSERT REMOVE
            {"eventName":["INSERT"]} ; {"eventName":["MODIFY"]}                               | INSERT MODIFY
            """)
    void shouldMatchRecordsAsLambdaDoes(String patterns, String expected) {
        FilterCriteria filter = new FilterCriteria(List.of(patterns.split(";", -1)));

        assertThat(Stream.of(ChangeEventsTest.INSERT, ChangeEventsTest.MODIFY, ChangeEventsTest.EXPIRY)
                        .filter(change -> filter.matches(records.record(0, change)))
                        .map(change -> change.kind().name())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "[]", "{", "{}", "{\"a\":1}", "{\"a\":[]}", "{\"a\":[{\"b\":1}]}", "{\"a\":[1]} {\"b\":[1]}"
            })
    void shouldNameAnInvalidPattern(String pattern) {
        assertThatThrownBy(() -> FilterCriteria.validate(List.of("{\"a\":[1]}", pattern)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("filterCriteria.filters[1].pattern is invalid: ")
                .hasMessageNotContaining("null");
    }

    /** Compiling it would take 2 to the power of 40 steps. */
    @Test
    void shouldRejectAPatternWithTooManyCombinations() {
        String pattern = IntStream.range(0, 40)
                .mapToObj(i -> "\"f" + i + "\":{\"$or\":[{\"a\":[1]},{\"b\":[1]}]}")
                .collect(Collectors.joining(",", "{", "}"));

        assertThatThrownBy(() -> FilterCriteria.validate(List.of(pattern)))
                .hasMessageContaining("more than 1000 combinations");
    }

    @Test
    void shouldDeliverARecordThatItCannotRead() {
        FilterCriteria filter = new FilterCriteria(List.of("{\"a\":[1]}"));

        assertThat(filter.matches("{\"a".getBytes(StandardCharsets.UTF_8))).isTrue();
    }
}
