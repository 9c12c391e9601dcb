package dev.tepui.storage;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;

/** ArchUnit's model of the main classes. Importing it takes ten seconds, so all tests share one. */
public final class MainClasses {
    public static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(location -> !location.contains("/test-classes/"))
            .importPackages("dev.tepui.storage");

    private MainClasses() {}
}
