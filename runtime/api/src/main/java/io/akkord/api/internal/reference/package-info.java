/** Finds the method that a method reference names, and reads the class files in which it stands. */
package io.akkord.api.internal.reference;
