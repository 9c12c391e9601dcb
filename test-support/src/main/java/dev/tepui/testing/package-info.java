/** The tags, golden files and child processes that the tests of all modules and the local cluster share. */
package dev.tepui.testing;
