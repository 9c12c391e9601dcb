package dev.tepui.e2e.scenario;

import dev.tepui.e2e.process.CacheDirectory;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.MissingPrerequisiteException;
import dev.tepui.e2e.process.SystemTool;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Builds the previous release from the Git history. Members need to work together with no older one. */
public final class ReleasedBinary {
    /** The commit of the previous release. */
    public static final String PREVIOUS = "58013ff6b";

    private static final Pattern DEPENDENCY = Pattern.compile("<dependency>.*?</dependency>", Pattern.DOTALL);

    private ReleasedBinary() {}

    /**
     * Builds the storage node, unless the {@link CacheDirectory} already has it.
     *
     * @throws MissingPrerequisiteException if the history does not contain the release
     */
    static ProjectFiles previous() {
        Path root = ProjectFiles.find().root();
        SystemTool.run("git", "-C", root.toString(), "cat-file", "-e", PREVIOUS + "^{commit}");
        Path checkout = CacheDirectory.resolve("releases").resolve(PREVIOUS);
        if (!Files.exists(checkout)) {
            try {
                // The move is atomic, so other builds on this machine never see an incomplete result.
                Path incomplete = checkout.resolveSibling(
                        PREVIOUS + "-" + ProcessHandle.current().pid());
                build(root, incomplete);
                if (!incomplete.toFile().renameTo(checkout.toFile())) {
                    DirectoryTree.delete(incomplete);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (MissingPrerequisiteException failed) {
                throw new AssertionError("commit " + PREVIOUS + " cannot be built", failed);
            }
        }
        return new ProjectFiles(checkout);
    }

    /** Like {@link #previous}, and also builds the images in the checkout's {@code images/target/images}. */
    static ProjectFiles withImages(String commit) {
        if (!commit.equals(PREVIOUS)) {
            throw new IllegalArgumentException("tests build only the release " + PREVIOUS + ", not " + commit);
        }
        ProjectFiles release = previous();
        if (release.images().isEmpty()) {
            SystemTool.run("make", "--directory=" + release.root(), "images", "TRAINING_SECONDS=1");
        }
        return release;
    }

    private static void build(Path root, Path checkout) throws IOException {
        DirectoryTree.delete(checkout);
        Files.createDirectories(checkout);
        Path archive = checkout.resolve("checkout.tar");
        SystemTool.run("git", "-C", root.toString(), "archive", "--output=" + archive, PREVIOUS);
        SystemTool.run("tar", "-xf", archive.toString(), "-C", checkout.toString());
        removeTestDependencies(checkout.resolve("storage-node/pom.xml"));
        SystemTool.run(
                root.resolve("build/mvn").toString(),
                "--batch-mode",
                "--quiet",
                "--file=" + checkout.resolve("pom.xml"),
                "--projects=storage-node",
                "--also-make",
                "-Dquick",
                "-Dmaven.test.skip=true",
                "package");
    }

    /** Maven downloads test dependencies even when it skips the tests. */
    private static void removeTestDependencies(Path pom) throws IOException {
        String without = DEPENDENCY
                .matcher(Files.readString(pom))
                .replaceAll(found -> found.group().contains("<scope>test</scope>") ? "" : "$0");
        Files.writeString(pom, without);
    }
}
