package dev.tepui.cli.migration;

/**
 * One finding about the source of a migration.
 *
 * @param subject what was checked, such as a permission
 * @param detail what to know or do; null if there is nothing to add
 */
public record Check(Result result, String subject, String detail) {
    /** The migration cannot run with a failed check. */
    public enum Result {
        OK,
        WARNING,
        FAILED
    }

    /** The line for the user. */
    public String line() {
        return "%-9s%s%s".formatted(result, subject, detail == null ? "" : ": " + detail);
    }
}
