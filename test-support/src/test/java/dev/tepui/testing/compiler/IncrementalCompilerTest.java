package dev.tepui.testing.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncrementalCompilerTest {
    @TempDir
    private Path directory;

    private IncrementalCompiler compiler;

    @BeforeEach
    void compileProject() throws IOException {
        write("main", "Base", "public class Base { public static final int LIMIT = 1; public void run() {} }");
        write("main", "Derived", "public class Derived extends Base { static final int TWICE = 2 * LIMIT; }");
        write("main", "Factory", "class Factory { static Derived create() { return new Derived(); } }");
        write("main", "Shape", "sealed interface Shape { record Dot() implements Shape {} }");
        write("main", "Areas", "class Areas { int of(Shape s) { return switch (s) { case Shape.Dot d -> 0; }; } }");
        write("test", "Caller", "class Caller { void call() { Factory.create().run(); } }");
        write("test", "Limits", "class Limits { int twice() { return Derived.TWICE; } }");
        assertThat(compile()).isTrue();
    }

    @Test
    void shouldCompileOnlyTheSourceWhoseMethodBodyHasChanged() throws IOException {
        write("main", "Base", "public class Base { public static final int LIMIT = 1; public void run() { run(); } }");

        assertThat(compile()).isTrue();

        assertThat(compiler.compiled()).containsExactly("app/Base");
    }

    @Test
    void shouldCompileTheUsersOfAConstantThatDependsOnAChangedOne() throws IOException {
        write("main", "Base", "public class Base { public static final int LIMIT = 2; public void run() {} }");

        assertThat(compile()).isTrue();

        assertThat(compiler.compiled()).contains("app/Derived", "app/Limits").doesNotContain("app/Areas");
    }

    @Test
    void shouldKeepFailingWhileACallerNeedsARemovedMethodThatItNeverNamesTheClassOf() throws IOException {
        write("main", "Base", "public class Base { public static final int LIMIT = 1; }");

        assertThat(compile()).isFalse();
        assertThat(compile()).isFalse();
    }

    @Test
    void shouldFailWhenASwitchLacksANewSubclass() throws IOException {
        write(
                "main",
                "Shape",
                "sealed interface Shape { record Dot() implements Shape {} enum No implements Shape {} }");

        assertThat(compile()).isFalse();
    }

    @Test
    void shouldFailWhenASourceThatIsInUseIsDeleted() throws IOException {
        Files.delete(directory.resolve("main/app/Factory.java"));

        assertThat(compile()).isFalse();
        assertThat(directory.resolve("output/classes/app/Factory.class")).doesNotExist();
    }

    @Test
    void shouldCompileEverythingWhenAClassGainsASupertype() throws IOException {
        write("main", "Factory", "class Factory implements Cloneable { static Derived create() { return null; } }");

        assertThat(compile()).isTrue();

        assertThat(compiler.compiled()).contains("app/Areas", "app/Limits");
    }

    @Test
    void shouldHideTheTestsFromTheMainSources() throws IOException {
        write("main", "Leak", "class Leak { Caller caller; }");

        assertThat(compile()).isFalse();
    }

    private void write(String root, String name, String code) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(root).resolve("app"));
        Files.writeString(folder.resolve(name + ".java"), "package app; " + code);
    }

    private boolean compile() throws IOException {
        compiler = new IncrementalCompiler(directory.resolve("output"), directory.toString(), List.of());
        return compiler.compile(List.of(directory.resolve("main")), List.of(directory.resolve("test")));
    }
}
