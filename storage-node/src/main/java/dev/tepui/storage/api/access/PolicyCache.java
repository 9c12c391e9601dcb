package dev.tepui.storage.api.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.PolicyException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Caches parsed policies by their text, so that a policy is not parsed for every request. Thread-safe. */
final class PolicyCache {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyCache.class);

    /** If more are in use, some are parsed again, which takes microseconds. */
    private static final int MAX = 4_096;

    /**
     * The limit on the total text. A parsed policy takes a dozen times the memory of its text, and clients can submit
     * new ones.
     */
    private static final int CHARACTERS_MAX = 1_000_000;

    /** Replaces a policy that cannot be evaluated, such as one from an invalid manifest or a later release. */
    private static final Policy DENYING = Policy.ofResource("""
                    {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "*", "Resource": "*"}}""");

    static final PolicyCache OF_RESOURCES = new PolicyCache(Policy::ofResource);
    static final PolicyCache OF_SESSIONS = new PolicyCache(Policy::ofSession);

    private final Cache<String, Policy> known = Caffeine.newBuilder()
            .maximumWeight(CHARACTERS_MAX)
            .weigher((String text, Policy _) -> Math.max(text.length(), CHARACTERS_MAX / MAX))
            .executor(Runnable::run)
            .build();
    private final Function<String, Policy> reader;

    private PolicyCache(Function<String, Policy> reader) {
        this.reader = reader;
    }

    Policy get(String text) {
        return known.get(text, this::read);
    }

    private Policy read(String text) {
        try {
            return reader.apply(text);
        } catch (PolicyException unknown) {
            LOG.error("cannot parse a stored policy, so it denies all requests reason={}", unknown.getMessage());
            return DENYING;
        }
    }
}
