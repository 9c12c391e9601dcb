package dev.tepui.storage.model.identity;

/**
 * The permissions that a Kubernetes RBAC role can grant. Items have their own verbs, because monitoring roles often may
 * get and list everything but are not meant to read data.
 */
public enum Permission {
    /** Read items of a table, its indexes, streams and copies. */
    READ_ITEMS("read", "tables", "items"),
    /** Write items, and read the items that are written. */
    WRITE_ITEMS("write", "tables", "items"),
    CREATE_TABLE("create", "tables", ""),
    GET_TABLE("get", "tables", ""),
    LIST_TABLES("list", "tables", ""),
    UPDATE_TABLE("update", "tables", ""),
    DELETE_TABLE("delete", "tables", ""),
    CREATE_BACKUP("create", "backups", ""),
    GET_BACKUP("get", "backups", ""),
    LIST_BACKUPS("list", "backups", ""),
    DELETE_BACKUP("delete", "backups", ""),
    /** Start a session with the role of another ServiceAccount. */
    ASSUME_ROLE("assume", "serviceaccounts", ""),
    /** Pass session tags when assuming that role. */
    TAG_SESSION("tag-session", "serviceaccounts", "");

    private final String verb;
    private final String resource;
    private final String subresource;

    Permission(String verb, String resource, String subresource) {
        this.verb = verb;
        this.resource = resource;
        this.subresource = subresource;
    }

    /** Whether a role can grant it for individual tables. Backups have their own names. */
    public boolean isOfOneTable() {
        return resource.equals("tables");
    }

    /** The verb in a role's rule. */
    public String verb() {
        return verb;
    }

    /** The resource in a role's rule. Tables and backups are in the API group {@code tepui.dev}. */
    public String resource() {
        return resource;
    }

    /** The subresource in a role's rule, or an empty string if there is none. */
    public String subresource() {
        return subresource;
    }
}
