/** Finds the method that a method reference names. */
package io.akkord.api.internal.reference;
