package dev.tepui.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test that takes too long for CI. It runs with {@code SLOW=1} and in {@code make test-nightly}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@EnabledIfSystemProperty(named = Slow.PROPERTY, matches = "true", disabledReason = "Slow test")
public @interface Slow {
    /** The system property that enables slow tests. */
    String PROPERTY = "tepui.slow";
}
