/** Requests to V8's inspector. On its own thread, a session answers at once. */
import type { Session } from 'node:inspector';

export function askInspector<T>(session: Session, method: string, parameters: object = {}): T {
  let answer: unknown;
  session.post(method, parameters, (error, result) => {
    answer = error ?? result;
  });
  if (answer instanceof Error) throw answer;
  return answer as T;
}
