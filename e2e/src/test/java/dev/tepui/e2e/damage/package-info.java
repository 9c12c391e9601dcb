/** Damages the files of real members, which must repair themselves. */
package dev.tepui.e2e.damage;
