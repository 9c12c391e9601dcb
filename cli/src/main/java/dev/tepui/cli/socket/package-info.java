/** Copies bytes between sockets, for the plugin's tunnel and for the relay pod. */
package dev.tepui.cli.socket;
