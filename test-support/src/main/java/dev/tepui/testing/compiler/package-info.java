/** Incremental compilation for {@code make test-one}. Maven's compiler recompiles a whole module after any change. */
package dev.tepui.testing.compiler;
