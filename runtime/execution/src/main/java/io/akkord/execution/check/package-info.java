/**
 * The replay check, which finds out whether new code can continue an unfinished graph. It runs the production replay against the
 * production supervisor, but runs no step and records nothing. For the command line and the testing API. Each object is for one thread.
 */
package io.akkord.execution.check;
