package dev.tepui.cli.serve;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves the variables of a {@code serverless.yml} from it and the files that it includes, as for a deployment
 * without options and environment variables. It resolves only what is requested, and each text once. Values are those
 * of the YAML parser, and null stands for an absent one. Single use.
 */
final class ServerlessVariables {
    /** The function that stands for an {@link Unresolved} value in a template. Its argument describes the variable. */
    static final String UNRESOLVED = "Fn::UnresolvedVariable";

    /** A value whose variable cannot be resolved. {@code file} contains the variable; null until that is known. */
    record Unresolved(String variable, Path file) {
        @Override
        public String toString() {
            return variable + " in " + file;
        }
    }

    /** The start of a variable. CloudFormation's placeholders, such as {@code ${AWS::Region}}, do not match. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\s*[a-z]\\w*(?:\\(|:(?!:))");

    private static final Pattern QUOTED = Pattern.compile("(['\"])(.*)\\1", Pattern.DOTALL);
    private static final Pattern FILE = Pattern.compile("file\\(['\"]?([^)'\"]+)['\"]?\\)(?::(.+))?");

    /** Bounds the recursion. */
    private static final int DEPTH_MAX = 100;

    /** Texts can grow exponentially. The longest value of a table is a policy of 20 KB. */
    private static final int TEXT_MAX = 32_768;

    private final Path serviceFile;
    private final Map<?, ?> service;
    private final Function<Path, Object> reader;
    private final Map<Path, Object> files = new HashMap<>();
    private final Map<Object, Path> origins = new IdentityHashMap<>();
    private final Map<String, Object> texts = new HashMap<>();
    private int depth;

    /** {@code reader} returns the content of an included file, or null if it has none. */
    ServerlessVariables(Path serviceFile, Map<?, ?> service, Function<Path, Object> reader) {
        this.serviceFile = serviceFile;
        this.service = service;
        this.reader = reader;
    }

    /** The file that contains a map or a list. */
    Path fileOf(Object container) {
        return origins.getOrDefault(container, serviceFile);
    }

    /** Resolves a member of a map or an element of a list, but not the values inside it. */
    Object member(Object container, Object key) {
        Object value = switch (container) {
            case Map<?, ?> map -> map.containsKey(key) ? map.get(key) : map.get(index(key));
            case List<?> list -> index(key) >= 0 && index(key) < list.size() ? list.get(index(key)) : null;
            case Unresolved unresolved -> unresolved;
            case null, default -> null;
        };
        Object resolved = value instanceof String text ? resolve(text) : value;
        return resolved instanceof Unresolved(String variable, Path file) && file == null
                ? new Unresolved(variable, fileOf(container))
                : resolved;
    }

    private static int index(Object key) {
        return key instanceof Integer number
                ? number
                : key instanceof String text && text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
    }

    /** Resolves all values inside a result of {@link #member}. The copy shares its parts where the original does. */
    Object expand(Object value) {
        return expand(value, new IdentityHashMap<>(), 0);
    }

    private Object expand(Object value, Map<Object, Object> copies, int level) {
        if (copies.containsKey(value) || level > DEPTH_MAX) {
            return copies.getOrDefault(value, value);
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            copies.put(map, copy);
            map.keySet().forEach(key -> copy.put(key, expand(member(map, key), copies, level + 1)));
            return copy;
        }
        if (value instanceof List<?> list) {
            List<Object> copy = new ArrayList<>();
            copies.put(list, copy);
            for (int i = 0; i < list.size(); i++) {
                copy.add(expand(member(list, i), copies, level + 1));
            }
            return copy;
        }
        return value instanceof Unresolved ? Map.of(UNRESOLVED, value.toString()) : value;
    }

    private Object resolve(String text) {
        if (!text.contains("${")) {
            return text;
        }
        // A text that needs itself finds this entry.
        Object known = texts.putIfAbsent(text, new Unresolved(text, null));
        if (known != null) {
            return known;
        }
        Object value = null;
        try {
            value = ++depth > DEPTH_MAX ? new Unresolved(text, null) : substitute(text);
            return value;
        } finally {
            depth--;
            // After a failure, null lets the next caller fail in the same way.
            texts.put(text, value);
        }
    }

    private Object substitute(String text) {
        StringBuilder result = new StringBuilder();
        Matcher variable = VARIABLE.matcher(text);
        int copied = 0;
        while (variable.find(copied)) {
            List<String> sources = new ArrayList<>();
            int end = split(text, variable.start(), sources);
            if (end < 0) {
                break;
            }
            Object value = firstOf(sources);
            if (value instanceof Unresolved || value != null && end - variable.start() == text.length()) {
                return value;
            }
            if (value == null || value instanceof Map || value instanceof List || result.length() > TEXT_MAX) {
                return new Unresolved(text.substring(variable.start(), end), null);
            }
            result.append(text, copied, variable.start()).append(value);
            copied = end;
        }
        return result.append(text, copied, text.length()).toString();
    }

    /** Collects the sources of the variable at {@code start}. Returns its end, or -1 if it has none. */
    private static int split(String text, int start, List<String> sources) {
        int from = start + 2;
        int open = 1;
        char quote = 0;
        for (int i = from; i < text.length(); i++) {
            char next = text.charAt(i);
            if (quote != 0) {
                quote = next == quote ? 0 : quote;
            } else if (next == '\'' || next == '"') {
                quote = next;
            } else if (open == 1 && (next == ',' || next == '}')) {
                sources.add(text.substring(from, i).strip());
                from = i + 1;
                if (next == '}') {
                    return from;
                }
            } else if (next == '{' || next == '}') {
                open += next == '{' ? 1 : -1;
            }
        }
        return -1;
    }

    private Object firstOf(List<String> sources) {
        for (String source : sources) {
            Matcher quoted = QUOTED.matcher(source);
            if (quoted.matches()) {
                return resolve(quoted.group(2));
            }
            Object address = resolve(source);
            Object value = address instanceof String text && !source.startsWith("${") ? valueAt(text) : address;
            if (value != null) {
                return value;
            }
        }
        return null;
    }

    private Object valueAt(String address) {
        Matcher file = FILE.matcher(address);
        if (file.matches()) {
            Object content = files.computeIfAbsent(
                    serviceFile.resolveSibling(file.group(1)).normalize(), this::include);
            Object root = content instanceof String text ? resolve(text) : content;
            return file.group(2) == null ? root : at(root, file.group(2));
        }
        String name = address.substring(address.indexOf(':') + 1);
        if (address.equals("sls:stage") || address.equals("self:provider.stage")) {
            return Objects.requireNonNullElse(at(service, "provider.stage"), "dev");
        }
        if (address.equals("aws:region") || address.equals("self:provider.region")) {
            return Objects.requireNonNullElse(at(service, "provider.region"), "us-east-1");
        }
        if (address.startsWith("param:")) {
            Object stage = valueAt("sls:stage");
            Object value = stage instanceof Unresolved ? stage : parameter(stage, name);
            return value == null ? parameter("default", name) : value;
        }
        if (address.startsWith("self:")) {
            Object value = at(service, name);
            return name.equals("service") && value instanceof Map ? member(value, "name") : value;
        }
        return address.matches("-?\\d+|true|false") ? address : null;
    }

    private Object parameter(Object stage, String name) {
        Object value = at(service, "params." + stage + "." + name);
        return value == null ? at(service, "stages." + stage + ".params." + name) : value;
    }

    private Object at(Object root, String path) {
        Object value = root;
        for (String step : path.split("\\.", -1)) {
            value = member(value, step);
        }
        return value;
    }

    private Object include(Path file) {
        Object content = reader.apply(file);
        Deque<Object> waiting = new ArrayDeque<>();
        for (Object value = content; value != null; value = waiting.poll()) {
            if (value instanceof Map<?, ?> map && origins.putIfAbsent(map, file) == null) {
                map.values().stream().filter(Objects::nonNull).forEach(waiting::add);
            } else if (value instanceof List<?> list && origins.putIfAbsent(list, file) == null) {
                list.stream().filter(Objects::nonNull).forEach(waiting::add);
            }
        }
        return content;
    }
}
