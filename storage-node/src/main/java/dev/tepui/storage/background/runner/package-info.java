/** Runs background work within the member's budget, and loads items for it. */
package dev.tepui.storage.background.runner;
