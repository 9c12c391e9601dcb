/**
 * Differential tests. They send seeded random requests to Tepui and compare the responses with a naive reference
 * implementation or with dynalite.
 */
package dev.tepui.storage.differential;
