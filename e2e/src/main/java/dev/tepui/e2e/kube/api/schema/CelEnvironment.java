package dev.tepui.e2e.kube.api.schema;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntime.Program;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * CEL as Kubernetes extends it: optional values, strings, sets, and the comparison of quantities. Values are
 * dynamically typed, so that a wrong type shows when a rule runs, not when the CRD is created.
 */
final class CelEnvironment {
    private static final CelType QUANTITY = OpaqueType.create("kubernetes.Quantity");
    private static final CelOptions OPTIONS =
            CelOptions.current().enableHeterogeneousNumericComparisons(true).build();
    private static final Cel PLAIN = environment(SimpleType.DYN);
    private static final Cel OPTIONAL_OLD = environment(OptionalType.create(SimpleType.DYN));
    private static final Map<String, Program> PROGRAMS = new ConcurrentHashMap<>();

    private CelEnvironment() {}

    /**
     * Evaluates an expression over {@code self} and {@code oldSelf}.
     *
     * @throws CelEvaluationException when it fails, which a rule may do
     * @throws IllegalArgumentException when the expression does not compile
     */
    static Object evaluate(String expression, boolean optionalOldSelf, Map<String, ?> variables)
            throws CelEvaluationException {
        return program(expression, optionalOldSelf).eval(variables);
    }

    /** Compiles an expression; throws an {@link IllegalArgumentException} with the reason if that fails. */
    static Program program(String expression, boolean optionalOldSelf) {
        return PROGRAMS.computeIfAbsent(optionalOldSelf + expression, key -> {
            Cel cel = optionalOldSelf ? OPTIONAL_OLD : PLAIN;
            try {
                return cel.createProgram(cel.compile(expression).getAst());
            } catch (CelValidationException | CelEvaluationException e) {
                throw new IllegalArgumentException("compilation failed: " + e.getMessage(), e);
            }
        });
    }

    @SuppressWarnings("deprecation") // The newer runtime copies lists, which loses the positions in a KeyedList.
    private static Cel environment(CelType oldSelf) {
        return CelFactory.legacyCelBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addVar("self", SimpleType.DYN)
                .addVar("oldSelf", oldSelf)
                .addCompilerLibraries(CelExtensions.optional(), CelExtensions.strings(), CelExtensions.sets())
                .addRuntimeLibraries(CelExtensions.optional(), CelExtensions.strings(), CelExtensions.sets())
                .addFunctionDeclarations(
                        CelFunctionDecl.newFunctionDeclaration(
                                "quantity",
                                CelOverloadDecl.newGlobalOverload("to_quantity", QUANTITY, SimpleType.STRING)),
                        CelFunctionDecl.newFunctionDeclaration(
                                "compareTo",
                                CelOverloadDecl.newMemberOverload(
                                        "compare_quantities", SimpleType.INT, QUANTITY, QUANTITY)))
                .addFunctionBindings(
                        CelFunctionBinding.from("to_quantity", String.class, CelEnvironment::quantity),
                        CelFunctionBinding.from(
                                "compare_quantities", Quantity.class, Quantity.class, (a, b) -> (long) a.compareTo(b)))
                .build();
    }

    private static Quantity quantity(String text) {
        return Quantities.parse(text)
                .orElseThrow(() -> new IllegalArgumentException("quantities must match the regular expression"));
    }
}
