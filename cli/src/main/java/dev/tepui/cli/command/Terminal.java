package dev.tepui.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.text.Printable;
import dev.tepui.cli.command.Plugin.Format;
import dev.tepui.cli.failure.CommandException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * Writes results to standard output, and everything else to standard error, so that results can be piped. Text is
 * escaped, because it can contain item keys and other users' messages.
 */
final class Terminal {
    private static final int PROGRESS_COLUMNS = 79;

    private final PrintWriter out;
    private final PrintWriter err;
    private final Format format;
    private final KubernetesSerialization serialization = new KubernetesSerialization();
    private final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    private String progress = "";
    private boolean lineOpen;

    Terminal(PrintWriter out, PrintWriter err, Format format) {
        this.out = out;
        this.err = err;
        this.format = format;
    }

    /** Prints the value if the user has selected JSON or YAML, and otherwise the text. */
    void result(Object value, String text) {
        out.print(
                switch (format) {
                    case text -> Printable.ofLines(text.endsWith("\n") ? text : text + "\n");
                    case json -> json(value).toPrettyString() + "\n";
                    case yaml -> serialization.asYaml(json(value));
                });
        out.flush();
    }

    /** Prints a manifest, as YAML unless the user has selected JSON. */
    void manifest(Object manifest) {
        result(manifest, serialization.asYaml(json(manifest)));
    }

    JsonNode json(Object value) {
        JsonNode json = serialization.convertValue(value, JsonNode.class);
        // kubectl omits them too.
        if (json.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        return json;
    }

    void note(String text) {
        err.println(Printable.ofLines(text));
    }

    /** Shows a changed line. On a terminal, it replaces the previous one. */
    synchronized void progress(String line) {
        if (line.equals(progress)) {
            return;
        }
        progress = line;
        if (System.console() == null) {
            note(line);
            return;
        }
        // A line that wraps could not be replaced, so it stays.
        lineOpen = line.length() <= PROGRESS_COLUMNS;
        err.print("\r\u001b[K" + Printable.ofLines(line) + (lineOpen ? "" : "\n"));
        err.flush();
    }

    synchronized void endProgress() {
        if (lineOpen) {
            err.println();
            lineOpen = false;
        }
    }

    /**
     * Returns only if the user types the expected word.
     *
     * @param flag how a script confirms instead
     */
    void confirm(String question, String expected, String flag) throws IOException {
        err.print(Printable.ofLines(question + " Type '" + expected + "' to continue: "));
        err.flush();
        String typed = in.readLine();
        if (typed == null) {
            err.println();
            throw new CommandException("Not confirmed, so nothing was changed. In a script, use " + flag + ".");
        }
        if (!typed.strip().equals(expected)) {
            throw new CommandException("Not confirmed, so nothing was changed.");
        }
    }
}
