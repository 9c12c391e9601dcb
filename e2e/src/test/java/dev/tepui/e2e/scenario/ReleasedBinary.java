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

/** Builds the storage node of an earlier commit from the Git history. */
final class ReleasedBinary {
    private static final Pattern DEPENDENCY = Pattern.compile("<dependency>.*?</dependency>", Pattern.DOTALL);

    private ReleasedBinary() {}

    /**
     * Builds the storage node of a commit, unless the {@link CacheDirectory} already has it.
     *
     * @throws MissingPrerequisiteException if the history does not contain that commit
     */
    static ProjectFiles of(String commit) {
        Path root = ProjectFiles.find().root();
        SystemTool.run("git", "-C", root.toString(), "cat-file", "-e", commit + "^{commit}");
        Path checkout = CacheDirectory.resolve("releases").resolve(commit);
        if (!Files.exists(checkout)) {
            try {
                // The move is atomic, so other builds on this machine never see an incomplete result.
                Path incomplete = checkout.resolveSibling(
                        commit + "-" + ProcessHandle.current().pid());
                build(root, commit, incomplete);
                if (!incomplete.toFile().renameTo(checkout.toFile())) {
                    DirectoryTree.delete(incomplete);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (MissingPrerequisiteException failed) {
                throw new AssertionError("commit " + commit + " cannot be built", failed);
            }
        }
        return new ProjectFiles(checkout);
    }

    /** Like {@link #of}, and also builds the images of that commit in its {@code images/target/images}. */
    static ProjectFiles withImages(String commit) {
        ProjectFiles release = of(commit);
        if (release.images().isEmpty()) {
            SystemTool.run("make", "--directory=" + release.root(), "images", "TRAINING_SECONDS=1");
        }
        return release;
    }

    private static void build(Path root, String commit, Path checkout) throws IOException {
        DirectoryTree.delete(checkout);
        Files.createDirectories(checkout);
        Path archive = checkout.resolve("checkout.tar");
        SystemTool.run("git", "-C", root.toString(), "archive", "--output=" + archive, commit);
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

    /**
     * Maven downloads test dependencies even when it skips the tests, and those of earlier releases include DynamoDB
     * Local, which is not under an open-source licence.
     */
    private static void removeTestDependencies(Path pom) throws IOException {
        String without = DEPENDENCY
                .matcher(Files.readString(pom))
                .replaceAll(found -> found.group().contains("<scope>test</scope>") ? "" : "$0");
        if (without.contains("DynamoDBLocal")) {
            throw new IllegalStateException(pom + " still depends on DynamoDB Local");
        }
        Files.writeString(pom, without);
    }
}
