/** Plans, runs and shortens simulations of a whole pool. See docs/decisions/simulation.md. */
package dev.tepui.storage.simulation.run;
