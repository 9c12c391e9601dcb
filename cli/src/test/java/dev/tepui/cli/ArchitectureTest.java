package dev.tepui.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.tepui.crd.v1alpha1.PoolReference;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Enforces the package structure of the kubectl plugin and the standalone server. */
class ArchitectureTest {
    private static final String BASE = "dev.tepui.cli";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(BASE);

    @Test
    void shouldHaveNoPackageCycles() {
        slices().matching(BASE + ".(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void shouldParseTheCommandLineOnlyInCommands() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BASE, BASE + ".command", BASE + ".serve")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("picocli..", BASE + ".command", BASE + ".serve")
                .check(CLASSES);
    }

    @Test
    void shouldBuildViewsAndManifestsWithoutCallingACluster() {
        noClasses()
                .that()
                .resideInAnyPackage(BASE + ".view", BASE + ".manifest")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        BASE + ".kubernetes",
                        "io.fabric8.kubernetes.client.dsl..",
                        "software.amazon..",
                        "java.net.http")
                .check(CLASSES);
    }

    @Test
    void shouldServeWithoutKubernetes() {
        noClasses()
                .that()
                .resideInAPackage(BASE + ".serve")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(BASE + ".kubernetes", "io.fabric8.kubernetes.client..")
                .check(CLASSES);
    }

    /** The storage node's image runs the server without Fabric8, and Jackson loads every type in a signature. */
    @Test
    void shouldReadATableSpecWithoutKubernetesClasses() {
        Deque<JavaClass> pending = new ArrayDeque<>(
                List.of(new ClassFileImporter().importPackages("dev.tepui.crd").get(TableSpec.class)));
        Set<JavaClass> seen = new HashSet<>();
        while (!pending.isEmpty()) {
            JavaClass type = pending.remove();
            if (seen.add(type) && type.getName().startsWith("dev.tepui")) {
                type.getMembers().forEach(member -> pending.addAll(member.getAllInvolvedRawTypes()));
            }
        }

        assertThat(seen)
                .extracting(JavaClass::getName)
                .contains(PoolReference.class.getName())
                .noneMatch(name -> name.startsWith("io.fabric8"));
    }
}
