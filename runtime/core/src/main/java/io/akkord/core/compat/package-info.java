/**
 * Reads the texts in which releases before 0.4 have stored attributes. Only {@code FormerFormats} uses this package, and
 * all its classes are stateless.
 */
package io.akkord.core.compat;
