/** The parts of the DAX protocol other than operations: authentication, errors and endpoint discovery. */
package dev.tepui.storage.feature.dax.client;
