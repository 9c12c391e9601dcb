package dev.tepui.storage.model.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.property.Seed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SmallMapTest {
    @Test
    void shouldBehaveLikeALinkedHashMap() {
        RandomGenerator random = Seed.random(SmallMapTest.class);
        for (int round = 0; round < 200; round++) {
            List<String> names = random.ints(round % (SmallMap.ENTRIES_MAX + 1), 0, 10)
                    .mapToObj(Integer::toString)
                    .toList();
            List<AttributeValue> values = random.ints(names.size())
                    .<AttributeValue>mapToObj(value -> new AttributeValue.S("v" + value))
                    .toList();
            Map<String, AttributeValue> expected = new LinkedHashMap<>();
            IntStream.range(0, names.size()).forEach(i -> expected.put(names.get(i), values.get(i)));

            SmallMap map = SmallMap.read(names.size(), names.iterator()::next, values.iterator()::next);

            assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
            assertThat(expected).isEqualTo(map).hasSameHashCodeAs(map);
            assertThat(map.get("absent")).isNull();
        }
    }

    @Test
    void shouldHoldTheNestedMapsOfADecodedItemWithSharedNames() {
        AttributeValue line = new AttributeValue.M(Map.of("price", AttributeValue.Null.INSTANCE));

        List<Map<String, AttributeValue>> lines = ItemCodec.decode(
                        ItemCodec.encode(new Item(Map.of("first", line, "second", line))))
                .attributes()
                .values()
                .stream()
                .map(value -> ((AttributeValue.M) value).values())
                .toList();

        assertThat(lines).hasOnlyElementsOfType(SmallMap.class);
        assertThat(lines.getFirst().keySet())
                .singleElement()
                .isSameAs(lines.getLast().keySet().iterator().next());
    }
}
