/**
 * Converts the texts in which cluster versions below 4 carry attributes. Only {@code FormerFormats} uses this package, and
 * all its classes are stateless.
 */
package io.akkord.core.compat;
