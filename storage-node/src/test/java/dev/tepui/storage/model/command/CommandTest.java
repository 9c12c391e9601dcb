package dev.tepui.storage.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the rules for new commands that the compiler cannot check. */
class CommandTest {
    /** {@link CommandCodecTest} decodes each sample and pins its bytes. */
    @Test
    void shouldHaveASampleOfEveryCommand() {
        List<Class<?>> sampled = CommandCodecTest.messages().values().stream()
                .filter(Request.class::isInstance)
                .<Class<?>>map(request -> ((Request) request).command().getClass())
                .toList();

        assertThat(records(Command.class).filter(type -> !sampled.contains(type)))
                .isEmpty();
    }

    @Test
    void shouldHaveNoCommandThatIsBothADataCommandAndACatalogueCommand() {
        assertThat(records(DataCommand.class)).noneMatch(CatalogueCommand.class::isAssignableFrom);
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(CommandTest::records);
    }
}
