/**
 * The journal lab: puts faults into copies of journals, and sees what a reader and a starting coordinator make of each. For
 * {@code akkord journal lab} and for tests.
 */
@NullMarked
package io.akkord.cluster.lab;

import org.jspecify.annotations.NullMarked;
