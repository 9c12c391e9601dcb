package dev.tepui.storage.background.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.model.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvictionPolicyTest {
    private static final long RESERVE = 1_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            plenty of room                      | 500 500 500 | 2000 | 0
            the oldest makes room               | 500 500 500 | 1600 | 1
            as many as the shortage needs       | 500 500 500 | 1400 | 2
            a full volume                       | 500 500 500 |    0 | 3
            small tables stay until they matter | 20 20       | 1040 | 0
            other data has filled the volume    | 5 5         |    0 | 0
            a negligible rest stays             | 500 5       |    0 | 1
            """)
    void shouldEvictTheFewestOfTheOldestTables(String situation, String sizes, long freeBytes, int evicted) {
        List<EvictionPolicy.Candidate> candidates = new ArrayList<>();
        for (String size : sizes.split(" ")) {
            Table table = new Table(
                    candidates.size() + 1, "id", Machines.definition("orders", false), Table.Status.ACTIVE, null, 1);
            candidates.add(new EvictionPolicy.Candidate(table, Long.parseLong(size)));
        }

        List<Table> victims = EvictionPolicy.victims(candidates, freeBytes, RESERVE);

        assertThat(victims)
                .extracting(Table::number)
                .isEqualTo(IntStream.rangeClosed(1, evicted).boxed().toList());
    }
}
