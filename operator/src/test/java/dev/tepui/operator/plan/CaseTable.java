package dev.tepui.operator.plan;

import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Turns each line of a table into a test. A bar separates the cells, and a blank cell is null. */
public final class CaseTable {
    private CaseTable() {}

    public static Stream<DynamicTest> tests(String table, Consumer<String[]> check) {
        return table.lines().map(line -> {
            String[] cells = Stream.of(line.split("\\|", -1))
                    .map(cell -> cell.isBlank() ? null : cell.strip())
                    .toArray(String[]::new);
            return DynamicTest.dynamicTest(line, () -> check.accept(cells));
        });
    }
}
