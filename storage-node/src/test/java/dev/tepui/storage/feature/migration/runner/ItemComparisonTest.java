package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.Comparison;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.RandomItems;
import dev.tepui.storage.property.Seed;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class ItemComparisonTest {
    private final RandomGenerator random = Seed.random(ItemComparisonTest.class);

    private static boolean equal(AttributeValue one, AttributeValue other) {
        return Comparison.equalItems(new Item(Map.of("a", one)), new Item(Map.of("a", other)));
    }

    private static AttributeValue respelled(AttributeValue value) {
        return switch (value) {
            case AttributeValue.N(var number) -> new AttributeValue.N(number.setScale(number.scale() + 2));
            case AttributeValue.SS(var set) -> new AttributeValue.SS(set.reversed());
            case AttributeValue.BS(var set) -> new AttributeValue.BS(set.reversed());
            case AttributeValue.NS(var set) ->
                new AttributeValue.NS(set.reversed().stream()
                        .map(number -> number.setScale(number.scale() + 1))
                        .toList());
            case AttributeValue.L(var list) ->
                new AttributeValue.L(
                        list.stream().map(ItemComparisonTest::respelled).toList());
            case AttributeValue.M(var map) -> {
                Map<String, AttributeValue> reversed = new LinkedHashMap<>();
                List.copyOf(map.keySet()).reversed().forEach(name -> reversed.put(name, respelled(map.get(name))));
                yield new AttributeValue.M(reversed);
            }
            default -> value;
        };
    }

    private static Item canonical(AttributeValue value) {
        return ItemCodec.decode(ItemCodec.encode(new Item(Map.of("a", value)), ItemRules.SERVICE));
    }

    @Test
    void shouldAgreeWithTheStoredFormWhateverTheOrderAndSpelling() {
        RandomItems values = new RandomItems(random);
        for (int run = 0; run < 2_000; run++) {
            AttributeValue one = values.value(random.nextInt(3));
            AttributeValue other = values.value(random.nextInt(3));

            assertThat(equal(one, respelled(one))).as("%s", one).isTrue();
            assertThat(equal(one, respelled(other))).isEqualTo(canonical(one).equals(canonical(other)));
        }
    }

    @Test
    void shouldDistinguishListOrderTypesAndMissingAttributes() {
        AttributeValue a = new AttributeValue.S("1");
        AttributeValue b = new AttributeValue.N(BigDecimal.ONE);

        assertThat(equal(a, b)).isFalse();
        assertThat(equal(new AttributeValue.L(List.of(a, b)), new AttributeValue.L(List.of(b, a))))
                .isFalse();
        assertThat(equal(new AttributeValue.M(Map.of("x", a)), new AttributeValue.M(Map.of("y", a))))
                .isFalse();
        assertThat(Comparison.equalItems(TestItems.key(1), TestItems.item(1, "v")))
                .isFalse();
        assertThat(Comparison.equalItems(TestItems.key(1), null)).isFalse();
        assertThat(Comparison.equalItems(null, null)).isTrue();
    }
}
