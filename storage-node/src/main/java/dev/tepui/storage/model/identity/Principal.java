package dev.tepui.storage.model.identity;

/**
 * The identity that makes a request. Only {@code api.access} creates one, from the request's credentials, and every
 * operation requires one.
 */
public sealed interface Principal {
    /** The access key IDs of read-only sessions begin with this. The session's token authenticates the ID. */
    String READ_ONLY_KEY = "ASIAREADONLY";

    /** The account in which the principal acts. */
    Account account();

    /** The ARN that identifies the principal in policies and error messages. */
    String arn();

    /** The id of the key that signed the request, or null. It is not secret. */
    String accessKeyId();

    /** Whether the credentials allow no change, whatever the principal's permissions are. */
    default boolean isReadOnly() {
        return accessKeyId() != null && accessKeyId().startsWith(READ_ONLY_KEY);
    }

    /**
     * An unauthenticated client. Its requests are served only if the pool allows unauthenticated access.
     *
     * @param accessKeyId the key id that it claimed, or null; unverified and only for troubleshooting
     */
    record Anonymous(String accessKeyId) implements Principal {
        /** An unauthenticated client without a key id. */
        public static final Anonymous INSTANCE = new Anonymous(null);

        @Override
        public Account account() {
            return Account.OWNER;
        }

        @Override
        public String arn() {
            return "arn:aws:iam::" + account().id() + ":user/anonymous";
        }
    }

    /**
     * The account's root principal: a client with a pool key that represents no ServiceAccount. It may do everything
     * that no policy explicitly denies.
     */
    record Root(Account account, String accessKeyId) implements Principal {
        /** The root of the owner's account. */
        public Root(String accessKeyId) {
            this(Account.OWNER, accessKeyId);
        }

        @Override
        public String arn() {
            return "arn:aws:iam::" + account().id() + ":root";
        }
    }

    /**
     * A Kubernetes ServiceAccount, authenticated by a key that represents it or by a session started with its token.
     *
     * @param session the client's name for the session; free text, for display only and never for authorization
     * @param sessionPolicy the IAM policy that limits the session, as JSON; null if there is none
     * @param chain null unless the session was started with AssumeRole
     */
    record ServiceAccount(
            Account account,
            String namespace,
            String name,
            String session,
            String accessKeyId,
            String sessionPolicy,
            RoleChain chain)
            implements Principal {
        /** A ServiceAccount that acts with its own role. */
        public ServiceAccount(
                Account account,
                String namespace,
                String name,
                String session,
                String accessKeyId,
                String sessionPolicy) {
            this(account, namespace, name, session, accessKeyId, sessionPolicy, null);
        }

        /** A ServiceAccount in the owner's account. */
        public ServiceAccount(String namespace, String name, String session, String accessKeyId, String sessionPolicy) {
            this(Account.OWNER, namespace, name, session, accessKeyId, sessionPolicy);
        }

        /** The same ServiceAccount in another account. */
        public ServiceAccount in(Account other) {
            return new ServiceAccount(other, namespace, name, session, accessKeyId, sessionPolicy, chain);
        }

        /** The ServiceAccount's Kubernetes user name. */
        public String user() {
            return "system:serviceaccount:" + namespace + ":" + name;
        }

        /** The ARN of the ServiceAccount's implicit role, which resource policies refer to. */
        public String roleArn() {
            return "arn:aws:iam::" + account().id() + ":role/" + role();
        }

        @Override
        public String arn() {
            return "arn:aws:sts::" + account().id() + ":assumed-role/" + role() + "/" + session;
        }

        /**
         * The name of the role. The separator is a dot, because AWS drops a role's path in a session ARN and namespace
         * names contain no dot.
         */
        public String role() {
            return namespace + "." + name;
        }
    }
}
