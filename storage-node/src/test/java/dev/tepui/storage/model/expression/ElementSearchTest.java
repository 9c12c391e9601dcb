package dev.tepui.storage.model.expression;

import static dev.tepui.storage.model.expression.Examples.l;
import static dev.tepui.storage.model.expression.Examples.n;
import static dev.tepui.storage.model.expression.Examples.ns;
import static dev.tepui.storage.model.expression.Examples.s;
import static dev.tepui.storage.model.expression.Examples.ss;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.property.Seed;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ElementSearchTest {
    @Test
    void shouldFindTheSameElementsAsComparing() {
        RandomExpressions expressions = new RandomExpressions(Seed.random(ElementSearchTest.class));
        List<AttributeValue> values = Stream.generate(expressions::item)
                .flatMap(item -> item.values().stream())
                .limit(400)
                .toList();
        ElementSearch search = new ElementSearch();
        int found = 0;
        for (AttributeValue collection : values) {
            for (AttributeValue wanted : values) {
                boolean contains = search.contains(collection, wanted);

                assertThat(contains)
                        .as("%s in %s", wanted, collection)
                        .isEqualTo(ElementSearch.containsByComparing(collection, wanted));
                found += contains ? 1 : 0;
            }
        }
        assertThat(found).isPositive();
    }

    @Test
    void shouldIgnoreTheOrderOfSetsAndMapsButNotOfLists() {
        TreeMap<String, AttributeValue> entries = new TreeMap<>(Map.of("a", n("1"), "b", n("2")));
        AttributeValue list = l(ss("a", "b"), ns("1", "2"), new AttributeValue.M(entries), l(s("a"), s("b")));
        ElementSearch search = new ElementSearch();

        assertThat(search.contains(list, ss("b", "a"))).isTrue();
        assertThat(search.contains(list, ns("2", "1"))).isTrue();
        assertThat(search.contains(list, new AttributeValue.M(entries.descendingMap())))
                .isTrue();
        assertThat(search.contains(list, l(s("b"), s("a")))).isFalse();
    }

    @Test
    void shouldReadAListOnlyAFewTimesForTheLongestCondition() {
        AtomicInteger reads = new AtomicInteger();
        List<AttributeValue> elements = new AbstractList<>() {
            @Override
            public AttributeValue get(int index) {
                reads.incrementAndGet();
                return n(Integer.toString(149 + index));
            }

            @Override
            public int size() {
                return 1000;
            }
        };
        Map<String, AttributeValue> values = new LinkedHashMap<>();
        IntStream.range(0, 150).forEach(i -> values.put(":v" + i, n(Integer.toString(i))));
        String text = values.keySet().stream().map("contains(v,%s)"::formatted).collect(Collectors.joining(" OR "));
        Condition condition = ConditionParser.parse("ConditionExpression", text, new Substitutions(null, values));

        assertThat(ConditionEvaluator.holds(condition, Map.of("v", new AttributeValue.L(elements))))
                .isTrue();
        assertThat(reads).hasValueLessThan(5 * elements.size());
    }
}
