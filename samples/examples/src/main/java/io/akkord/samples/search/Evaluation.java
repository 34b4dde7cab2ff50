package io.akkord.samples.search;

/** Tries candidates. It travels with the tasks: a record, say. */
public interface Evaluation {

    /**
     * How good a candidate is; more is better.
     *
     * @param effort how much may be spent on it: more gives a better answer
     */
    double score(int candidate, int effort) throws Exception;
}
