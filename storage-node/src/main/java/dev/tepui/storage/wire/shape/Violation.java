package dev.tepui.storage.wire.shape;

/**
 * Something in a request that its model does not allow. Found inside out: what holds the value adds itself to the path.
 *
 * @param path where it is, in the model's spelling: {@code RequestItems.orders.member.Keys}
 * @param olderPath the same as the older reader spells it: {@code requestItems.orders.member.keys}
 * @param outermost the request's member that it is in; null until it is known
 * @param subject the innermost member: what the stages of the newer reader go by
 * @param constraint what the value must satisfy; null where the readers say it in their own ways
 * @param shape the value's, null when there is none
 * @param value what was sent, null when it is missing
 */
record Violation(
        Kind kind,
        String path,
        String olderPath,
        Shape.Member outermost,
        String subject,
        String constraint,
        Shape shape,
        Object value) {

    /** Longer than a table's ARN. A map key is repeated in every violation under it, so longer ones are truncated. */
    private static final int PLACE_MAX_LENGTH = 2048;

    /** What the readers tell apart. */
    enum Kind {
        /** A required member is not there. */
        MISSING,
        /** Too large or too small, too long or too short. */
        BOUND,
        /** The same of a name with rules for its characters, which are usually told together. */
        NAME_BOUND,
        /** A name with a character that is not allowed, or not in the enumeration. */
        WORD,
        /** Not the name or the ARN of a table. */
        TABLE_NAME,
        /** Such a name among those of a batch. */
        TABLE_NAMES,
        /** A table in a batch without a request. */
        NO_REQUESTS
    }

    /** A violation of {@code value} itself, without a path. */
    static Violation of(Kind kind, Shape shape, Object value, String constraint) {
        return new Violation(kind, "", "", null, null, constraint, shape, value);
    }

    /** As seen from the structure that has the value, or what holds it, as a member. */
    Violation in(Shape.Member member) {
        String name = member.name();
        return new Violation(
                kind,
                joined(name, path),
                joined(member.javaName(), olderPath),
                member,
                subject == null ? name : subject,
                constraint,
                shape,
                value);
    }

    /** As seen from the list or map that has the value, or what holds it, as an element. */
    Violation at(Object place) {
        String name = place.toString();
        String element = name.substring(0, Math.min(name.length(), PLACE_MAX_LENGTH)) + ".member";
        return new Violation(
                kind, joined(element, path), joined(element, olderPath), outermost, subject, constraint, shape, value);
    }

    private static String joined(String outer, String inner) {
        return inner.isEmpty() ? outer : outer + "." + inner;
    }
}
