/** Provides the record types that bag operations produce: pairs, groups and file contents. */
package io.akkord.bag.value;
