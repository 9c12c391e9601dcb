package dev.tepui.operator.golden;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files of one case. The test must read every {@code in-*.yaml}. The base case of a kind stores each output as
 * {@code out-*.yaml}; every other case has one {@code out.diff} that lists its outputs and how they differ from those
 * of the base.
 */
final class GoldenFiles {
    private static final Path ROOT = Path.of("src/test/resources/golden");
    private static final boolean UPDATE = GoldenFile.isUpdating();
    private static final String DIFF = "out.diff";

    /** The base case of each kind: a typical one, with the outputs that most cases have. */
    private static final Map<String, String> BASES = Map.of(
            "access", "new-pool",
            "backup", "available",
            "change", "as-it-is-already",
            "createtable", "minimal",
            "globaltable", "all-regions-have-the-table",
            "pool", "serving",
            "schedule", "nothing-due",
            "table", "active");

    private static final ObjectMapper YAML = YAMLMapper.builder(YAMLFactory.builder()
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .disable(YAMLGenerator.Feature.SPLIT_LINES)
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .build())
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS))
            .build();

    private final Path directory;
    private final Path base;
    private final Set<String> read = new TreeSet<>();

    private GoldenFiles(Path directory, Path base) {
        this.directory = directory;
        this.base = base;
    }

    /** The base comes first, because an update must write it before the others are compared with it. */
    static Stream<GoldenFiles> cases(String kind) {
        Path base = ROOT.resolve(kind).resolve(Objects.requireNonNull(BASES.get(kind), kind + " needs a base case"));
        try (Stream<Path> directories = Files.list(ROOT.resolve(kind))) {
            return Stream.concat(
                    Stream.of(base),
                    directories.filter(other -> !other.equals(base)).sorted())
                    .map(directory -> new GoldenFiles(directory, base))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return directory.getFileName().toString();
    }

    <T> T input(String name, Class<T> type) {
        return optionalInput(name, type).orElseThrow(() -> new AssertionError(directory + " needs in-" + name));
    }

    <T> Optional<T> optionalInput(String name, Class<T> type) {
        Path file = directory.resolve("in-" + name + ".yaml");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        read.add(file.getFileName().toString());
        return Optional.of(read(file, type));
    }

    /** Reads an object from a YAML file. */
    static <T> T read(Path file, Class<T> type) {
        try {
            return YAML.readValue(file.toFile(), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Serializes an object as YAML. */
    static String text(Object object) throws IOException {
        return YAML.writeValueAsString(object);
    }

    /** Inputs whose names start with the prefix. */
    <T> List<T> inputs(String prefix, Class<T> type) {
        return files("in-" + prefix).stream()
                .map(file -> input(file.substring("in-".length(), file.length() - ".yaml".length()), type))
                .toList();
    }

    /** Compares, or writes, the outputs of the case, by name without prefix and suffix. */
    void check(Map<String, Object> outputs) throws IOException {
        Map<String, String> documents = new TreeMap<>();
        for (Map.Entry<String, Object> output : outputs.entrySet()) {
            documents.put("out-" + output.getKey() + ".yaml", text(output.getValue()));
        }
        Map<String, String> texts = directory.equals(base) ? documents : Map.of(DIFF, diff(documents));
        assertThat(files("in-")).as("every input is used").containsExactlyElementsOf(read);
        if (UPDATE) {
            for (String stale : files("out")) {
                Files.delete(directory.resolve(stale));
            }
            for (Map.Entry<String, String> text : texts.entrySet()) {
                Files.writeString(directory.resolve(text.getKey()), text.getValue());
            }
        }
        assertThat(files("out")).as("every output is expected, and computed").containsExactlyElementsOf(texts.keySet());
        for (Map.Entry<String, String> text : texts.entrySet()) {
            assertThat(text.getValue())
                    .as(directory + "/" + text.getKey())
                    .isEqualTo(Files.readString(directory.resolve(text.getKey())));
        }
    }

    /** An output that the base does not have, or that is shorter than its diff, is stored in full. */
    private String diff(Map<String, String> documents) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Map.Entry<String, String> document : documents.entrySet()) {
            Path file = base.resolve(document.getKey());
            String full = document.getValue();
            String diff = Files.exists(file) ? GoldenDiff.between(Files.readString(file), full) : null;
            all.append("=== ").append(document.getKey());
            if (diff == null || diff.length() > full.length()) {
                all.append('\n').append(full);
            } else {
                all.append(diff.isEmpty() ? " equals ../" : " differs from ../")
                        .append(base.getFileName())
                        .append('\n')
                        .append(diff);
            }
        }
        return all.toString();
    }

    private List<String> files(String prefix) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(prefix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The input {@code undo-period}; zero if it is absent. */
    Duration undoPeriod() {
        return optionalInput("undo-period", String.class).map(Duration::parse).orElse(Duration.ZERO);
    }
}
