import java.io.File;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Summarizes the given Surefire report directories: the slowest classes, the skipped tests and the failed tests. Exits
 * with 1 if no test ran, a test failed, or a test was skipped although the machine supports it.
 */
final class TestReport {
    private static final String UNSUPPORTED = "(Unsupported environment|Disabled on operating system): .*";
    private static final int SLOWEST = 10;
    private static final int EXCERPT_LINES = 20;
    private static final int EXCERPT_COLUMNS = 240;

    private final Map<String, Set<String>> skippedByReason = new TreeMap<>();
    private final Map<String, Double> secondsByClass = new TreeMap<>();
    private final Map<String, String> messageByFailedTest = new TreeMap<>();
    private int passed;
    private int failed;
    private int skipped;

    public static void main(String[] directories) throws Exception {
        DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        TestReport report = new TestReport();
        for (String directory : directories) {
            File[] files = new File(directory).listFiles((parent, name) -> name.matches("TEST-.*\\.xml"));
            for (File file : files == null ? new File[0] : files) {
                NodeList tests = parser.parse(file).getElementsByTagName("testcase");
                for (int i = 0; i < tests.getLength(); i++) {
                    report.add((Element) tests.item(i));
                }
            }
        }
        System.exit(report.print() ? 0 : 1);
    }

    private void add(Element test) {
        String type = test.getAttribute("classname").replaceAll("^dev\\.tepui\\.|\\(.*\\)$", "");
        secondsByClass.merge(type, Double.parseDouble(test.getAttribute("time").replace(",", "")), Double::sum);
        Element failure = child(test, child(test, "failure") != null ? "failure" : "error");
        if (failure != null) {
            failed++;
            messageByFailedTest.put(type + "#" + test.getAttribute("name"), failure.getTextContent());
        } else if (child(test, "skipped") != null) {
            skipped++;
            skippedByReason
                    .computeIfAbsent(reason(child(test, "skipped")), unused -> new TreeSet<>())
                    .add(type);
        } else {
            passed++;
        }
    }

    /** Returns null if there is no such child. */
    private static Element child(Element parent, String name) {
        return (Element) parent.getElementsByTagName(name).item(0);
    }

    /** A disabled test has its reason in an attribute, and an aborted test in the first line of a stack trace. */
    private static String reason(Element skip) {
        String text = skip.getAttribute("message").isBlank() ? skip.getTextContent() : skip.getAttribute("message");
        return text.strip()
                .lines()
                .findFirst()
                .orElse("No reason given")
                .replaceFirst("^(\\S+Exception: )?(Assumption failed: )?", "");
    }

    /** Returns the first lines of a failure, and the frames of test classes in its stack trace. */
    private static String excerpt(String failure) {
        return failure.lines()
                .filter(line -> !line.isBlank() && (!line.startsWith("\t") || line.contains("Test.java:")))
                .limit(EXCERPT_LINES)
                .map(line -> "  " + line.substring(0, Math.min(line.length(), EXCERPT_COLUMNS)) + "\n")
                .collect(Collectors.joining());
    }

    /** Prints the report and returns whether the run passes. */
    private boolean print() {
        if (secondsByClass.size() > SLOWEST) {
            System.out.println("The slowest test classes, without their shared setup:");
            secondsByClass.entrySet().stream()
                    .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                    .limit(SLOWEST)
                    .forEach(type -> System.out.printf("%5.0f s  %s%n", type.getValue(), type.getKey()));
        }
        skippedByReason.forEach(
                (reason, types) -> System.out.println("Skipped in " + String.join(", ", types) + ": " + reason));
        boolean skipsAreAllowed = skippedByReason.keySet().stream().allMatch(reason -> reason.matches(UNSUPPORTED));
        if (!skipsAreAllowed) {
            System.out.println("The run fails, because a test may be skipped only if the machine cannot support it.");
        }
        messageByFailedTest.forEach((test, message) -> System.out.print("Failed: " + test + "\n" + excerpt(message)));
        if (failed > 0) {
            System.out.println("The output of each test class is in target/surefire-reports of its module.");
        }
        if (secondsByClass.isEmpty()) {
            System.out.println("No test ran. A slow test needs SLOW=1.");
        }
        System.out.printf("%d passed, %d failed, %d skipped%n", passed, failed, skipped);
        return !secondsByClass.isEmpty() && failed == 0 && skipsAreAllowed;
    }
}
