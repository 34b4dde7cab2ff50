/**
 * Defines the interfaces that all algorithms share: a learner fits a model, and a model makes predictions. Learners and
 * models can be shared between threads.
 */
@NullMarked
package io.akkord.learn.model;

import org.jspecify.annotations.NullMarked;
