package dev.tepui.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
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
}
