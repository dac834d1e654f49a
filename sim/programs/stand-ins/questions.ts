/**
 * Lets the test query a stand-in outside the run. `finally` and the end of `setup` call these
 * handlers on a copy of the stand-in. Arguments and results are JSON. The test's side of each
 * stand-in is in `../cluster/phases/views.ts`.
 */
import { bridge, type Bridge, type Handlers } from '../node/bridge.ts';

/** Does nothing on real Node. */
export function answerQuestions(handlers: Handlers): void {
  (bridge() as Bridge | undefined)?.answer(handlers);
}
