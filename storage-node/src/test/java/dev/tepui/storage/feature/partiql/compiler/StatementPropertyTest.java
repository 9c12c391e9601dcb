package dev.tepui.storage.feature.partiql.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.ExpressionRules;
import dev.tepui.storage.model.expression.RandomExpressions;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Any condition or update that is rendered as PartiQL compiles to the same tree, and so behaves like its expression.
 */
@Timeout(60)
@IntegrationTest
class StatementPropertyTest {
    private static final int ROUNDS = 2_000;

    private final RandomGenerator random = Seed.random(StatementPropertyTest.class);
    private final RandomExpressions expressions = new RandomExpressions(random);

    @Test
    void shouldReadConditionsAsTheyWereWritten() {
        int fit = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Condition condition = expressions.condition(3);
            PartiQlRendering text = new PartiQlRendering();
            String where = text.of(condition);
            if (rejection(() -> ExpressionRules.check(condition)) instanceof String rejected) {
                assertThat(rejection(() -> select(where, text))).as(where).isEqualTo(rejected);
            } else {
                assertThat(select(where, text).where()).as(where).isEqualTo(condition);
                fit++;
            }
        }
        assertThat(fit).isGreaterThan(ROUNDS / 10);
    }

    @Test
    void shouldReadUpdatesAsTheyWereWritten() {
        int fit = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Update update = expressions.updateExpression();
            if (!update.actions().stream().allMatch(PartiQlRendering::canWrite)) {
                continue;
            }
            PartiQlRendering text = new PartiQlRendering();
            String clauses = text.of(update);
            if (rejection(() -> ExpressionRules.check(update.actions())) instanceof String rejected) {
                assertThat(rejection(() -> change(clauses, text))).as(clauses).isEqualTo(rejected);
            } else {
                assertThat(change(clauses, text).update()).as(clauses).isEqualTo(update);
                fit++;
            }
        }
        assertThat(fit).isGreaterThan(ROUNDS / 10);
    }

    private static Statement.Select select(String where, PartiQlRendering text) {
        return (Statement.Select) StatementReader.read("SELECT * FROM t WHERE " + where, text.parameters());
    }

    private static Statement.Change change(String clauses, PartiQlRendering text) {
        return (Statement.Change) StatementReader.read("UPDATE t " + clauses, text.parameters());
    }

    /** The rejection message, or null. */
    private static String rejection(Runnable attempt) {
        try {
            attempt.run();
            return null;
        } catch (ExpressionException rejected) {
            return rejected.getMessage();
        }
    }

    @Test
    void shouldRejectAStatementThatIsTooDeep() {
        for (String nested : List.of("(", "[", "{'a':", "<<")) {
            String text = "SELECT * FROM t WHERE a = " + nested.repeat(8_000 / nested.length());
            assertThat(rejection(() -> StatementReader.read(text, List.of())))
                    .endsWith("can't be processed: Brackets are nested more than 100 levels deep");
        }
    }

    @Test
    void shouldCountOperatorsInsteadOfGoingDeeper() {
        for (String text : List.of("NOT ".repeat(2_000) + "a = 1", "a=1 AND ".repeat(900) + "a=1")) {
            assertThat(rejection(() -> StatementReader.read("SELECT * FROM t WHERE " + text, List.of())))
                    .isEqualTo("The expression contains too many operators; operator count: 301");
        }
        assertThat(rejection(() -> StatementReader.read("UPDATE t SET a = 1" + "+1".repeat(3_000), List.of())))
                .isEqualTo("The expression contains too many operators; operator count: 301");
    }
}
