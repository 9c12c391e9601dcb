package dev.tepui.storage.model.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import dev.tepui.storage.MainClasses;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CodeTableTest {
    /** Edited by hand and never regenerated, so that a changed code cannot be accepted by accident. */
    private static final Path PINNED = Path.of("src/test/resources/pinned-codes.txt");

    /** These classes use an ordinal only as an index into an array or list in memory. */
    private static final Set<String> IN_MEMORY = Set.of("ContentCoding", "LogStore", "RocksStore", "Timeline");

    private static final Pattern BY_POSITION = Pattern.compile("[.:]ordinal\\b|values\\(\\)\\[");
    private static final JavaClasses CLASSES = MainClasses.ALL;

    private enum Colour {
        RED,
        GREEN
    }

    @Test
    void shouldKeepEveryPinnedCodeAndPinEveryNewOne() throws IOException, IllegalAccessException {
        List<String> pinned = Files.readAllLines(PINNED).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        List<String> declared = declaredCodes();

        assertThat(pinned.stream().filter(line -> !declared.contains(line)))
                .as("pinned codes that were changed or removed")
                .isEmpty();
        assertThat(declared.stream().filter(line -> !pinned.contains(line)))
                .as("new codes: add these lines to " + PINNED)
                .isEmpty();
        assertThat(declared).as("each enum has one table").doesNotHaveDuplicates();
    }

    /** The compiler also calls {@code ordinal()} for each switch, so the source line decides. */
    @Test
    void shouldNotDependOnTheOrderOfEnumConstants() throws IOException {
        Set<String> uses = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                if (access.getTargetOwner().isAssignableTo(Enum.class)
                        && Set.of("ordinal", "values").contains(access.getName())
                        && !IN_MEMORY.contains(type.getSimpleName())
                        && BY_POSITION
                                .matcher(sourceLine(type, access.getLineNumber()))
                                .find()) {
                    uses.add(access.getSourceCodeLocation().toString());
                }
            }
        }

        assertThat(uses)
                .as("uses of ordinal() or values()[n]: declare a CodeTable instead")
                .isEmpty();
    }

    @Test
    void shouldMapConstantsToCodesAndBack() {
        CodeTable<Colour> codes = CodeTable.of(Colour.class, colour -> colour == Colour.RED ? 255 : 0);

        assertThat(codes.code(Colour.RED)).isEqualTo(255);
        assertThat(codes.find(255)).isEqualTo(Colour.RED);
        assertThat(codes.find(0)).isEqualTo(Colour.GREEN);
        assertThat(Arrays.asList(codes.find(-1), codes.find(1), codes.find(256)))
                .containsOnlyNulls();
    }

    @Test
    void shouldRejectACollision() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CodeTable.of(Colour.class, colour -> 3))
                .withMessageEndingWith("uses the code 3 for both RED and GREEN");
    }

    @Test
    void shouldRejectACodeThatDoesNotFitInAByte() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CodeTable.of(Colour.class, colour -> 256))
                .withMessageContaining("RED has the code 256");
    }

    private static String sourceLine(JavaClass type, int number) throws IOException {
        Path source = Path.of(
                "src/main/java",
                type.getPackageName().replace('.', '/'),
                type.getSourceCodeLocation().getSourceFileName());
        return Files.readAllLines(source).get(Math.max(number, 1) - 1);
    }

    private static List<String> declaredCodes() throws IllegalAccessException {
        List<String> lines = new ArrayList<>();
        for (JavaClass type : CLASSES) {
            for (JavaField candidate : type.getFields()) {
                if (candidate.getRawType().isEquivalentTo(CodeTable.class)) {
                    Field field = candidate.reflect();
                    field.setAccessible(true);
                    lines.addAll(lines((CodeTable<?>) field.get(null)));
                }
            }
        }
        return lines;
    }

    private static <E extends Enum<E>> List<String> lines(CodeTable<E> codes) {
        Class<E> type = codes.type();
        String name = type.getCanonicalName().substring(type.getPackageName().length() + 1);
        return Arrays.stream(type.getEnumConstants())
                .map(constant -> name + " " + codes.code(constant) + " " + constant.name())
                .toList();
    }
}
