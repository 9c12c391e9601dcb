package dev.tepui.testing.compiler;

import dev.tepui.testing.compiler.ClassFiles.Api;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compiles the sources that have changed since the last run, and the sources that the changes can affect.
 *
 * <p>A source is <i>stale</i> unless the output directory records its current checksum. A type is <i>changed</i> if its
 * {@link Api} or that of a supertype differs from the last run. A run has these steps:
 *
 * <ol>
 *   <li>The types of deleted sources are changed.
 *   <li>Compile the stale sources into a staging directory, the main sources before the tests.
 *   <li>Mark every source as stale whose text or class files name a changed type. If a class has other supertypes, mark
 *       all sources, because that can affect overload resolution in code that never names the class.
 *   <li>Replace the class files, and only then record the checksums. Continue with step 2.
 * </ol>
 *
 * A run that fails or is killed therefore leaves the affected sources stale. The caller must delete the output
 * directory when a library changes.
 */
public final class IncrementalCompiler {
    private static final String MAIN = "classes";
    private static final String TEST = "test-classes";
    private static final Pattern TYPE_NAME = Pattern.compile("[\\w.]+");

    private final Path output;
    private final String libraries;
    private final List<String> options;
    private final Map<String, Source> sources = new TreeMap<>();
    private final Properties checksums = new Properties();
    private final Map<Path, Map<String, List<Path>>> filesByOwner = new HashMap<>();
    private final List<String> compiled = new ArrayList<>();

    IncrementalCompiler(Path output, String libraries, List<String> options) {
        this.output = output;
        this.libraries = libraries;
        this.options = options;
    }

    /** Takes the output directory, the main source path, the test source path, the class path and javac's options. */
    public static void main(String[] arguments) throws IOException {
        var compiler = new IncrementalCompiler(
                Path.of(arguments[0]), arguments[3], List.of(arguments).subList(4, arguments.length));
        System.exit(compiler.compile(roots(arguments[1]), roots(arguments[2])) ? 0 : 1);
    }

    private static List<Path> roots(String path) {
        return Stream.of(path.split(":")).map(Path::of).toList();
    }

    /** Returns whether all sources compile. Call it once. */
    boolean compile(List<Path> mainRoots, List<Path> testRoots) throws IOException {
        read(mainRoots, MAIN);
        read(testRoots, TEST);
        if (Files.exists(checksumFile())) {
            try (Reader reader = Files.newBufferedReader(checksumFile())) {
                checksums.load(reader);
            }
        }
        removeDeletedSources();
        for (String tier : List.of(MAIN, TEST)) {
            for (List<Source> stale = stale(tier); !stale.isEmpty(); stale = stale(tier)) {
                if (!compile(tier, stale)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The types that this run has compiled. */
    List<String> compiled() {
        return compiled;
    }

    private void read(List<Path> roots, String tier) throws IOException {
        for (Path root : roots) {
            Source.below(root, tier).forEach(source -> sources.put(source.key(), source));
        }
    }

    private void removeDeletedSources() throws IOException {
        Set<String> deleted = new HashSet<>(checksums.stringPropertyNames());
        deleted.removeAll(sources.keySet());
        Set<String> changed = new HashSet<>();
        deleted.forEach(key -> changed.add(key.substring(key.indexOf('/') + 1)));
        markDependents(changed, List.copyOf(sources.values()), List.of());
        for (String key : deleted) {
            for (Path file : classFiles(output, key).files()) {
                Files.delete(file);
            }
            checksums.remove(key);
        }
        save();
    }

    private List<Source> stale(String tier) {
        return sources.values().stream()
                .filter(source -> source.tier().equals(tier))
                .filter(source -> !source.checksum().equals(checksums.get(source.key())))
                .toList();
    }

    private boolean compile(String tier, List<Source> stale) throws IOException {
        Path staging = output.resolve("staging");
        deleteTree(staging);
        System.out.println("Compiling " + stale.size() + " of the sources into " + output.resolve(tier));
        if (!javac(tier, stale, staging)) {
            return false;
        }
        stale.forEach(this::markStale);
        markAffected(tier, stale, staging);
        save();
        for (Source source : stale) {
            for (Path file : classFiles(output, source.key()).files()) {
                Files.delete(file);
            }
            for (Path file : classFiles(staging, source.key()).files()) {
                Path target = output.resolve(staging.relativize(file));
                Files.createDirectories(target.getParent());
                Files.move(file, target);
            }
            checksums.put(source.key(), source.checksum());
            compiled.add(source.type());
        }
        save();
        return true;
    }

    private boolean javac(String tier, List<Source> stale, Path staging) throws IOException {
        String classPath = output.resolve(tier) + ":" + output.resolve(MAIN) + ":" + libraries;
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-cp", classPath, "-implicit:none"));
        arguments.addAll(
                List.of("-d", Files.createDirectories(staging.resolve(tier)).toString()));
        arguments.addAll(List.of(
                "-s", Files.createDirectories(staging.resolve("generated")).toString()));
        if (stale.stream().noneMatch(source -> source.text().contains("@RecordBuilder"))) {
            arguments.add("-proc:none");
        }
        stale.forEach(source -> arguments.add(source.file().toString()));
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        return javac.run(System.out, System.err, arguments.toArray(String[]::new)) == 0;
    }

    private void markAffected(String tier, List<Source> recompiled, Path staging) throws IOException {
        List<Source> candidates = sources.values().stream()
                .filter(source -> tier.equals(MAIN) || source.tier().equals(TEST))
                .toList();
        if (candidates.stream()
                .allMatch(source -> checksums.getProperty(source.key(), "").isEmpty())) {
            return;
        }
        Set<String> changed = new HashSet<>();
        for (Source source : recompiled) {
            Api before = classFiles(output, source.key()).api();
            Api after = classFiles(staging, source.key()).api();
            if (!after.headers().containsAll(before.headers())) {
                candidates.forEach(this::markStale);
                return;
            }
            if (!after.equals(before)) {
                changed.add(source.type());
                // A new subclass of a sealed type can make a switch incomplete.
                after.headers().stream()
                        .filter(header -> !before.headers().contains(header))
                        .forEach(header -> changed.addAll(typesIn(header)));
            }
        }
        markDependents(changed, candidates, recompiled);
    }

    private List<String> typesIn(String header) {
        return TYPE_NAME
                .matcher(header)
                .results()
                .map(name -> name.group().replace('.', '/'))
                .filter(type -> sources.containsKey(MAIN + "/" + type) || sources.containsKey(TEST + "/" + type))
                .toList();
    }

    private void markDependents(Set<String> changed, List<Source> candidates, List<Source> recompiled)
            throws IOException {
        Set<String> known = new HashSet<>(changed);
        for (Set<String> round = changed; !round.isEmpty(); ) {
            Set<String> subtypes = new HashSet<>();
            Pattern names = Pattern.compile(String.join(
                    "|",
                    round.stream().map(type -> "\\b" + simpleName(type) + "\\b").toList()));
            for (Source source : candidates) {
                ClassFiles classes = classFiles(output, source.key());
                if (isDependent(source, classes.content(), round, names)) {
                    if (!recompiled.contains(source)) {
                        markStale(source);
                    }
                    if (extendsAny(source, round) && known.add(source.type())) {
                        subtypes.add(source.type());
                    }
                }
            }
            round = subtypes;
        }
    }

    private static boolean isDependent(Source source, String classes, Set<String> types, Pattern names) {
        return types.stream().anyMatch(classes::contains)
                || types.stream().map(IncrementalCompiler::simpleName).anyMatch(source.text()::contains)
                        && names.matcher(source.text()).find();
    }

    /** Type arguments and bounds count too, which only makes more sources stale. */
    private static boolean extendsAny(Source source, Set<String> types) {
        return Pattern.compile("\\b(?:extends|implements)\\s[^{;]*")
                .matcher(source.text())
                .results()
                .anyMatch(clause ->
                        types.stream().map(IncrementalCompiler::simpleName).anyMatch(clause.group()::contains)
                                || types.stream().anyMatch(type -> importsNested(source, type)));
    }

    private static boolean importsNested(Source source, String type) {
        return source.text().contains(type.replace('/', '.') + ".");
    }

    private static String simpleName(String type) {
        return type.substring(type.lastIndexOf('/') + 1);
    }

    /** The entry stays, so that the class files are removed if the source is deleted before it compiles. */
    private void markStale(Source source) {
        checksums.put(source.key(), "");
    }

    private ClassFiles classFiles(Path root, String key) throws IOException {
        Path directory = root.resolve(key).getParent();
        if (!filesByOwner.containsKey(directory)) {
            filesByOwner.put(
                    directory,
                    ClassFiles.list(directory).stream()
                            .collect(Collectors.groupingBy(
                                    file -> ownerOf(root.relativize(file).toString()))));
        }
        return new ClassFiles(filesByOwner.get(directory).getOrDefault(key, List.of()));
    }

    /** The name of a nested class or a generated builder begins with the name of the source that it comes from. */
    private String ownerOf(String classFile) {
        String key = classFile;
        while (!key.isEmpty() && !sources.containsKey(key) && !checksums.containsKey(key)) {
            key = key.substring(0, key.length() - 1);
        }
        return key;
    }

    private void save() throws IOException {
        filesByOwner.clear();
        Path next = Files.createDirectories(output).resolve("checksums.next");
        try (Writer writer = Files.newBufferedWriter(next)) {
            checksums.store(writer, null);
        }
        Files.move(next, checksumFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path checksumFile() {
        return output.resolve("checksums");
    }

    private static void deleteTree(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
