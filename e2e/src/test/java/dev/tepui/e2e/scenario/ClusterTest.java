package dev.tepui.e2e.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks an end-to-end test on the shared local cluster. The test runs once, or as often as specified with
 * {@code -Dtepui.repeat=20}, each time with unique names.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith({TestRepetition.class, SharedCluster.class})
@Tag("shared-cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
public @interface ClusterTest {}
