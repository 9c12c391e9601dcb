/** Writes the data of a release with that release's binary, and opens it with the current build. */
package dev.tepui.e2e.release;
