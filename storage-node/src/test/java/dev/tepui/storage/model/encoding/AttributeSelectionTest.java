package dev.tepui.storage.model.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.RandomItems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AttributeSelectionTest {

    @Test
    void shouldDecodeWhatAWholeDecodingHasUnderTheSelectedNames() {
        Random random = new Random(1);
        RandomItems values = new RandomItems(random);
        for (int i = 0; i < 2_000; i++) {
            byte[] item = ItemCodec.encode(values.item());
            Map<String, AttributeValue> expected =
                    new LinkedHashMap<>(ItemCodec.decode(item).attributes());
            List<String> names = Stream.concat(
                            expected.keySet().stream().filter(name -> random.nextBoolean()),
                            Stream.generate(values::text).limit(3))
                    .toList();
            expected.keySet().retainAll(names);

            assertThat(AttributeSelection.of(names.stream()).decode(item)).containsExactlyEntriesOf(expected);
        }
    }
}
