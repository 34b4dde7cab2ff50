import { useEffect, useState } from "preact/hooks";
import type { Pushed } from "./answers";
import { isReport, listen, type Parameters, Trouble } from "./source";
import type { Asked } from "./useAnswer";

/** The latest answer that the server has pushed. A page that nobody sees does not listen: a browser has few connections. */
export function usePushed<Q extends keyof Pushed>(
  question: Q,
  parameters: Parameters = {},
  isWanted = true,
): Asked<Pushed[Q]> {
  const of = JSON.stringify([question, parameters]);
  const [state, setState] = useState<{ of?: string; answer?: Pushed[Q]; trouble?: Trouble }>({});
  const isSeen = useVisibility() && isWanted;
  useEffect(() => {
    if (isSeen && !isReport) {
      return listen(question, parameters, (news) =>
        setState((last) =>
          news instanceof Trouble ? { of, answer: last.answer, trouble: news } : { of, answer: news },
        ),
      );
    }
  }, [of, isSeen]);
  return { ...state, isStale: isWanted && state.of !== of };
}

function useVisibility(): boolean {
  const [isSeen, setSeen] = useState(!document.hidden);
  useEffect(() => {
    const listener = () => setSeen(!document.hidden);
    document.addEventListener("visibilitychange", listener);
    return () => document.removeEventListener("visibilitychange", listener);
  }, []);
  return isSeen;
}
