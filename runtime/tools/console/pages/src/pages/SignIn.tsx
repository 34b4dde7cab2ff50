import { useState } from "preact/hooks";
import { changeToken, token } from "../credentials";
import { sentence } from "../format";
import { Alert } from "../parts";
import { checkToken } from "../source";

export function SignIn({ refusal }: { refusal?: string }) {
  const [problem, setProblem] = useState(refusal);
  function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    const given = String(new FormData(event.target as HTMLFormElement).get("token")).trim();
    checkToken(given).then(
      () => changeToken(given),
      (error: Error) => setProblem(error.message),
    );
  }
  return (
    <form class="card form" onSubmit={onSubmit}>
      <h1>Sign in</h1>
      <p class="quiet">
        Paste the line from your token file. An operator creates one with <code>akkord token NAME --out FILE</code>.
      </p>
      {problem && <Alert>{sentence(problem)}</Alert>}
      <label>
        Token
        <input type="password" name="token" autocomplete="current-password" pattern="[ -~]+" required />
      </label>
      <p class="tools">
        <button type="submit" class="primary">
          Sign in
        </button>
        {token() !== null && (
          <button type="button" onClick={() => changeToken(null)}>
            Forget the old token
          </button>
        )}
      </p>
    </form>
  );
}
