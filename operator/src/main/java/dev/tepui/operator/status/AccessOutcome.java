package dev.tepui.operator.status;

import dev.tepui.operator.plan.access.KeyProblem;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of applying a pool's client authentication plan.
 *
 * @param conflicts the kind and name of objects that could not be written because they have another owner
 * @param refused the kind and name of objects that the API server rejected, with its message
 * @param problems client Secrets that are unusable
 */
public record AccessOutcome(List<String> conflicts, List<String> refused, List<KeyProblem> problems) {
    /** The outcome without any problem. */
    public static final AccessOutcome FINE = new AccessOutcome(List.of(), List.of(), List.of());

    public AccessOutcome {
        conflicts = List.copyOf(conflicts);
        refused = List.copyOf(refused);
        problems = List.copyOf(problems);
    }

    /** Returns a copy with additional problems. */
    public AccessOutcome with(List<KeyProblem> more) {
        return new AccessOutcome(
                conflicts,
                refused,
                Stream.concat(problems.stream(), more.stream()).toList());
    }

    /** The problems of the Secrets in one namespace. */
    List<KeyProblem> problemsIn(String namespace) {
        return problems.stream()
                .filter(problem ->
                        namespace.equals(problem.secret().getMetadata().getNamespace()))
                .toList();
    }

    /** Whether the access file, which members need to start, is in place. */
    public boolean isSettled() {
        return conflicts.isEmpty() && refused.isEmpty();
    }
}
