/** The worker's side of the live page. It holds one session. */
import { rewritten } from '../fork/engine.ts';
import { answer } from '../fork/fork.ts';
import { parseLink } from './parse-link.ts';
import { replay } from './replay.ts';
import { seedOf, type LiveAnswer, type LiveRequest } from './request.ts';
import { Session } from './session.ts';
import { breakableIn } from './setup.ts';
import { failureOf } from './show-me.ts';

let search: ReturnType<typeof failureOf> | null = null;
let session: Session | null = null;

/** Never throws. */
export function answerLive(request: LiveRequest, version: string): LiveAnswer {
  try {
    return perform(request, version);
  } catch (error) {
    return { type: 'failed', problem: error instanceof Error ? error.message : String(error) };
  }
}

function perform(request: LiveRequest, version: string): LiveAnswer {
  const run = (text: string, file: string, seed: string) => {
    const done = answer({ type: 'run', text, file, seed }, version);
    return done.type === 'done' ? { ...done, yaml: text } : done;
  };
  if (request.type === 'search') {
    if (request.slice === 0 || search === null) search = failureOf(request.setup);
    const { done: isOver, value } = search.next();
    if (isOver !== true) return { type: 'searched', runs: value, isOver: false };
    const { text, seed, ...about } = value;
    const searched = { type: 'searched', isOver, ...about } as const;
    if (text === null) return searched;
    const file = `${request.setup.mutant}.yaml`;
    const shortest = run(text, file, seed);
    const correct = run(rewritten(text, { mutants: [] }), file, seed);
    if (shortest.type === 'failed') return shortest;
    return correct.type === 'failed' ? correct : { ...searched, shortest, correct };
  }
  if (request.type === 'parse') {
    const link = parseLink(request.address);
    return typeof link === 'string' ? { type: 'failed', problem: link } : { type: 'link', link };
  }
  if (request.type === 'begin') {
    const { setup, recording } = request;
    const begun = replay(() => new Session(setup), recording ?? { past: [], nowUs: 0 });
    if (recording === undefined) begun.session.skipFirstWait();
    session = begun.session;
    return { ...session.moment(), breakable: breakableIn(setup.protocol), problem: begun.problem };
  }
  if (session === null) throw new Error('No cluster is running.');
  if (request.type === 'save') return run(session.scenario(), 'live.yaml', seedOf(session.setup));
  if (request.type === 'go') session.go(request.toUs);
  else for (const action of request.actions) session.act(action);
  return session.moment();
}
