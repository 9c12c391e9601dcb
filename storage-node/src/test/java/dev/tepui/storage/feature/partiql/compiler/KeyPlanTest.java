package dev.tepui.storage.feature.partiql.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.KeyCondition.Keys;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Statements with more keys than are looked up individually. The golden file covers the rest. */
class KeyPlanTest {
    private static final Keys KEYS = new Keys(List.of(key("a")), List.of(key("x")));

    private static KeyAttribute key(String name) {
        return new KeyAttribute(name, "N", "index");
    }

    private static KeyPlan plan(String where) {
        return KeyPlan.of((Statement.Select) StatementReader.read("SELECT * FROM t WHERE " + where, List.of()), KEYS);
    }

    private static String list(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).collect(Collectors.joining(",", "[", "]"));
    }

    @Test
    void shouldLookUpAtMostFiveThousandKeys() {
        assertThat(plan("a IN " + list(0, 50) + " AND x IN " + list(0, 100)).ranges())
                .hasSize(5_000)
                .doesNotHaveDuplicates();

        KeyPlan more = plan("a IN " + list(0, 51) + " AND x IN " + list(0, 100));

        assertThat(more.ranges()).hasSize(51);
        assertThat(more.filter()).isEqualTo(plan("x IN " + list(0, 100)).filter());
    }

    @Test
    void shouldScanForBranchesOfMoreThanFiveThousandKeys() {
        String most = "(a IN " + list(0, 50) + " AND x IN " + list(0, 60) + ") OR (a IN " + list(50, 90) + " AND x IN ";

        assertThat(plan(most + list(0, 50) + ")").ranges()).hasSize(5_000);
        assertThat(plan(most + list(0, 51) + ")").ranges()).isNull();
    }
}
