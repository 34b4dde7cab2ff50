/** The client threads with which benchmarks submit many graphs at once. */
@NullMarked
package io.akkord.samples.bench.clients;

import org.jspecify.annotations.NullMarked;
