package dev.tepui.storage.pool.integrity.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IncidentTest {
    private static final Damage CORRUPT = new Damage(Damage.Extent.STORE, Damage.Finder.REQUEST, Path.of("1.sst"));
    private static final Damage UNREADABLE = CORRUPT.withCause(Damage.Cause.READ_ERROR);
    private static final long NOW = 1_000_000;

    @Test
    void shouldConfirmAWrongChecksumAtOnce() {
        assertThat(Incident.of(CORRUPT, NOW).stage()).isEqualTo(Stage.CONFIRMED);
        assertThat(stageAfter(UNREADABLE, CORRUPT, 1)).isEqualTo(Stage.CONFIRMED);
    }

    @Test
    void shouldConfirmAReadErrorOnlyWhenItPersists() {
        assertThat(stageAfter(UNREADABLE, UNREADABLE, Incident.PERSISTENT_MILLIS - 1))
                .isEqualTo(Stage.SUSPECTED);
        assertThat(stageAfter(UNREADABLE, UNREADABLE, Incident.PERSISTENT_MILLIS))
                .isEqualTo(Stage.CONFIRMED);
    }

    @Test
    void shouldWithdrawEveryVerdictOnDataThatReadsCorrectly() {
        assertThat(Incident.of(UNREADABLE, NOW).afterRecheck(Optional.empty(), NOW))
                .isEmpty();
        assertThat(Incident.of(CORRUPT, NOW).afterRecheck(Optional.empty(), NOW))
                .isEmpty();
    }

    @Test
    void shouldKeepAnIncidentThatHasCostAWrite() {
        Incident incident = Incident.of(CORRUPT, NOW).withIncompleteTables(List.of(1));

        assertThat(incident.afterRecheck(Optional.empty(), NOW)).contains(incident);
    }

    @Test
    void shouldDiscardNothingOnASuspicion() {
        Incident suspected = Incident.of(UNREADABLE, NOW);

        assertThat(EnumSet.complementOf(EnumSet.of(RepairTransition.ERROR_PERSISTED)))
                .allSatisfy(next ->
                        assertThatThrownBy(() -> suspected.after(next, NOW)).isInstanceOf(IllegalStateException.class));
    }

    @Test
    void shouldHaveTheTransitionsOfTheDesignPage() throws IOException {
        List<String> drawn = Files.readAllLines(Path.of("../docs/decisions/integrity.md")).stream()
                .map(line -> line.strip().split(":")[0])
                .filter(line -> line.matches("[A-Z_]+ --> [A-Z_]+"))
                .toList();

        assertThat(drawn)
                .containsExactlyInAnyOrderElementsOf(Stream.of(Stage.values())
                        .flatMap(from -> Stream.of(RepairTransition.values())
                                .filter(step -> step.isLegalIn(from))
                                .map(step -> from + " --> " + step.to()))
                        .toList());
    }

    private static Stage stageAfter(Damage first, Damage again, long millis) {
        return Incident.of(first, NOW)
                .afterRecheck(Optional.of(again), NOW + millis)
                .orElseThrow()
                .stage();
    }
}
