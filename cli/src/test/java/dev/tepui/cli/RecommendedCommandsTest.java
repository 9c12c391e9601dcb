package dev.tepui.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.view.TextTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Users' text must stay text when a user runs what the plugin or the manual recommends. */
class RecommendedCommandsTest {
    private static final String TEXT = "a b'; echo \"$(echo run)\" `echo run` * \\ $HOME\necho run";

    @Test
    void shouldPassAnyArgumentAsOneWord() throws Exception {
        assertThat(run(Shell.command("printf '[%s]'", TEXT, "", "plain=a/b"))).isEqualTo("[" + TEXT + "][][plain=a/b]");
        assertThat(Shell.command("kubectl get", "table.tepui.dev/orders"))
                .isEqualTo("kubectl get table.tepui.dev/orders");
    }

    @Test
    void shouldNotEvaluateTheSecretInTheTutorial() throws Exception {
        String page = Files.readString(Path.of("../docs/quickstart.md"));
        int start = page.indexOf("```sh\n", page.indexOf("## Connect to the pool")) + "```sh\n".length();
        String export = page.substring(start, page.indexOf("kubectl port-forward", start));

        String printed = run("kubectl() { printf %s \"$TEXT\"; }\n" + export + "printenv AWS_SECRET_ACCESS_KEY");

        assertThat(printed).isEqualTo(TEXT + "\n");
    }

    @Test
    void shouldKeepACellOnItsLine() {
        assertThat(new TextTable().row("a\n\u001b[2Jb").text()).isEqualTo("a\\u000a\\u001b[2Jb\n");
    }

    private static String run(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
        builder.environment().put("TEXT", TEXT);
        Process shell = builder.start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(printed).isZero();
        return printed;
    }
}
