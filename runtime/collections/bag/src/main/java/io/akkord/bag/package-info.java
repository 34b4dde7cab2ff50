/**
 * Provides bags, which are lazy, partitioned collections of Java objects. Start with {@link io.akkord.bag.Bags}. All
 * types are thread-safe.
 */
package io.akkord.bag;
