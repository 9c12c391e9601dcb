package dev.tepui.storage.model.identity;

import java.util.List;

/**
 * How a session has got its role through AssumeRole. The session ends when any link loses its permission.
 *
 * @param originalCaller the ARN of the caller of the first AssumeRole
 * @param links the distinct steps from that caller to the session's role, in order
 */
public record RoleChain(String originalCaller, List<Link> links, List<SessionTag> tags) {
    /**
     * One step of the chain.
     *
     * @param account the account in which the ServiceAccount has acted
     * @param role the assumed role, as {@code NAMESPACE.NAME}
     * @param passesTags whether the step has passed session tags, which needs a second permission
     */
    public record Link(Account account, String namespace, String name, String role, boolean passesTags) {
        /** The ServiceAccount whose permissions Kubernetes reviews. */
        public Principal.ServiceAccount caller() {
            return new Principal.ServiceAccount(namespace, name, null, null, null);
        }
    }

    /** A value of {@code aws:PrincipalTag}. A transitive tag also applies to the later sessions of a chain. */
    public record SessionTag(String key, String value, boolean isTransitive) {}

    /** Makes defensive copies. */
    public RoleChain {
        links = List.copyOf(links);
        tags = List.copyOf(tags);
    }
}
