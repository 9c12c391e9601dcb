/**
 * The methods of the DAX protocol, one class each. A method translates its arguments to a request of an API operation,
 * and the operation's response to the DAX encoding. Pure.
 */
package dev.tepui.storage.feature.dax.method;
