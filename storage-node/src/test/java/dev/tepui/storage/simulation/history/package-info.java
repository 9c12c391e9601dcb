/** The naive model of a table, and the checks of client histories against it. */
package dev.tepui.storage.simulation.history;
