/** The features of a member, each in one package with an entry class. The core imports none of them. */
package dev.tepui.storage.feature;
