package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.process.ProcessUsage;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Series of resource usage over a long run, which must stop growing. */
final class ResourceSamples {
    /** The limit for the mean of the last third of a series, relative to that of the middle third. */
    private static final double GROWTH_MAX = 1.1;

    /** Logs and objects are deleted in cycles that are almost as long as a third, so their means vary more. */
    private static final double DIRECTORY_GROWTH_MAX = 1.25;

    private static final double MIB = 1 << 20;
    private static final Pattern LIVE_BYTES = Pattern.compile("^Total +\\d+ +(\\d+)$", Pattern.MULTILINE);

    private final Path histograms;
    private final Map<String, List<Double>> series = new LinkedHashMap<>();
    private final Set<String> ofDirectories = new HashSet<>();

    /** @param histograms the directory for heap histograms, which show what has grown */
    ResourceSamples(Path histograms) {
        this.histograms = histograms;
    }

    /** Samples a Java process. This causes a full garbage collection in it. */
    void addProcess(String name, long pid) throws IOException, InterruptedException {
        ProcessUsage usage = ProcessUsage.of(pid);
        add(name + ": resident MiB", usage.residentKib() / 1024.0);
        add(name + ": threads", usage.threads());
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            add(name + ": descriptors", descriptors.count());
        }
        Path histogram =
                histograms.resolve(name + "-" + series.get(name + ": threads").size() + ".txt");
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram")
                .redirectErrorStream(true)
                .redirectOutput(histogram.toFile())
                .start()
                .waitFor();
        Matcher total = LIVE_BYTES.matcher(Files.readString(histogram));
        assertThat(total.find()).as("%s has a total", histogram).isTrue();
        add(name + ": live heap MiB", Long.parseLong(total.group(1)) / MIB);
    }

    /** Samples a directory whose files may be deleted meanwhile. */
    void addDirectory(String name, Path directory) throws IOException {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sizes.accept(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        ofDirectories.addAll(List.of(name + ": files", name + ": MiB"));
        add(name + ": files", sizes.getCount());
        add(name + ": MiB", sizes.getSum() / MIB);
    }

    private void add(String name, double value) {
        series.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
    }

    /** The latest sample of each series. */
    String latest() {
        return series.entrySet().stream()
                .map(each -> String.format(
                        Locale.ROOT, "%s %.0f", each.getKey(), each.getValue().getLast()))
                .collect(Collectors.joining(", "));
    }

    /** The names of the series that have not reached a plateau. */
    List<String> growing() {
        return series.keySet().stream()
                .filter(name -> mean(name, 2)
                        > (ofDirectories.contains(name) ? DIRECTORY_GROWTH_MAX : GROWTH_MAX) * mean(name, 1))
                .toList();
    }

    private double mean(String name, int third) {
        List<Double> values = series.get(name);
        return values.subList(values.size() * third / 3, values.size() * (third + 1) / 3).stream()
                .collect(Collectors.averagingDouble(Double::doubleValue));
    }

    /** The means of each series, as a Markdown table. */
    @Override
    public String toString() {
        return series.keySet().stream()
                .map(name -> String.format(
                        Locale.ROOT,
                        "| %s | %.1f | %.1f | %.1f |%n",
                        name,
                        mean(name, 0),
                        mean(name, 1),
                        mean(name, 2)))
                .collect(Collectors.joining("", "| mean | first third | second | last |\n|---|---:|---:|---:|\n", ""));
    }
}
