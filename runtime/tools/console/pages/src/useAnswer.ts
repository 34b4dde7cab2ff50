import { useEffect, useRef, useState } from "preact/hooks";
import type { Answers } from "./answers";
import { ask, isReport, type Parameters, Trouble } from "./source";

const PAUSE_MILLIS = 1000;

export interface Asked<T> {
  answer?: T;
  trouble?: Trouble;
  /** Whether the answer is still that to an earlier question. */
  isStale: boolean;
}

export interface Asking<T> {
  /** Asks again each second, while this holds. */
  again?: (answer: T) => boolean;
  /** Asks again when this has changed. */
  version?: number;
}

/**
 * The answer to a question that may change faster than it is answered, as under a slider. One is under way at a time, and the
 * latest is asked next. The last answer stays while the way to the next one is cut.
 */
export function useAnswer<Q extends keyof Answers>(
  question: Q,
  parameters: Parameters,
  asking: Asking<Answers[Q]> = {},
): Asked<Answers[Q]> {
  const wanted = JSON.stringify([question, parameters, asking.version]);
  const [state, setState] = useState<{ of?: string; answer?: Answers[Q]; trouble?: Trouble }>({});
  const [round, setRound] = useState(0);
  const underWay = useRef(false);
  const asked = useRef("");

  useEffect(() => {
    if (underWay.current || asked.current === wanted + round) {
      return;
    }
    underWay.current = true;
    asked.current = wanted + round;
    const settle = (next: (last: typeof state) => typeof state) => {
      underWay.current = false;
      setState(next);
    };
    ask(question, parameters).then(
      (answer) => settle(() => ({ of: wanted, answer })),
      (error: unknown) => {
        const trouble = error instanceof Trouble ? error : new Trouble(String(error), true);
        settle((last) => ({ of: wanted, answer: trouble.passes ? last.answer : undefined, trouble }));
      },
    );
  });

  const again = state.trouble ? state.trouble.passes : state.answer !== undefined && asking.again?.(state.answer);
  useEffect(() => {
    if (again && !isReport) {
      const timer = setTimeout(() => setRound((last) => last + 1), PAUSE_MILLIS);
      return () => clearTimeout(timer);
    }
  }, [state, again]);

  return { answer: state.answer, trouble: state.trouble, isStale: state.of !== wanted };
}
