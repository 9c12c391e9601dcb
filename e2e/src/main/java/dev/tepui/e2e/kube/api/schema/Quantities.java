package dev.tepui.e2e.kube.api.schema;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/** What the API server adds to Fabric8's {@link Quantity}: validation and the canonical form. */
public final class Quantities {
    private static final List<String> BINARY = List.of("Ei", "Pi", "Ti", "Gi", "Mi", "Ki", "");
    private static final List<String> DECIMAL = List.of("E", "P", "T", "G", "M", "k", "", "m", "u", "n");
    private static final List<String> EXPONENTIAL =
            List.of("e18", "e15", "e12", "e9", "e6", "e3", "", "e-3", "e-6", "e-9");

    private Quantities() {}

    /** Empty if the text is no quantity. */
    public static Optional<Quantity> parse(String text) {
        try {
            Quantity quantity = Quantity.parse(text);
            // Only this call validates the number and the suffix.
            quantity.getNumericalAmount();
            return Optional.of(quantity);
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the API server's canonical form: the largest suffix of the same family that needs no fraction. */
    public static String canonical(Quantity quantity) {
        // Kubernetes rounds up to nano precision.
        BigDecimal value = quantity.getNumericalAmount().setScale(9, RoundingMode.UP);
        if (value.signum() == 0) {
            return "0";
        }
        boolean isBinary =
                quantity.getFormat().endsWith("i") && value.stripTrailingZeros().scale() <= 0;
        List<String> family = isBinary ? BINARY : quantity.getFormat().matches("[eE].+") ? EXPONENTIAL : DECIMAL;
        for (String suffix : family) {
            BigDecimal[] division = value.divideAndRemainder(new Quantity("1", suffix).getNumericalAmount());
            if (division[1].signum() == 0) {
                return division[0].toBigInteger() + suffix;
            }
        }
        return value.toPlainString();
    }
}
