/** The worker's side of the live page. It holds one session. */
import { rewritten } from '../fork/engine.ts';
import { answer } from '../fork/fork.ts';
import type { ForkDone } from '../fork/request.ts';
import { parseLink } from './parse-link.ts';
import { replay } from './replay.ts';
import { seedOf, type LiveAnswer, type LiveRequest, type Searched } from './request.ts';
import { Session } from './session.ts';
import { breakableIn } from './setup.ts';
import { failureIn, failureOf, type Failure } from './show-me.ts';

const FILE = 'live.yaml';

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

function run(text: string, file: string, seed: string, version: string): ForkDone {
  const done = answer({ type: 'run', text, file, seed }, version);
  if (done.type === 'failed') throw new Error(done.problem);
  return { ...done, yaml: text };
}

/** The failure's run, and that of the same schedule with the rule. */
function searched({ text, seed, ...about }: Failure, file: string, version: string): Searched {
  const over = { type: 'searched', isOver: true, ...about } as const;
  if (text === null) return over;
  const correct = run(rewritten(text, { mutants: [] }), file, seed, version);
  return { ...over, shortest: run(text, file, seed, version), correct };
}

function perform(request: LiveRequest, version: string): LiveAnswer {
  if (request.type === 'search') {
    if (request.slice === 0 || search === null) search = failureOf(request.setup);
    const { done: isOver, value } = search.next();
    if (isOver !== true) return { type: 'searched', runs: value, isOver: false };
    return searched(value, `${request.setup.mutant}.yaml`, version);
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
  if (request.type === 'save' || request.type === 'explain') {
    const text = session.scenario();
    const whole = run(text, FILE, seedOf(session.setup), version);
    if (request.type === 'save') return whole;
    return searched(failureIn(session, text, whole.bytes), FILE, version);
  }
  if (request.type === 'go') session.go(request.toUs);
  else for (const action of request.actions) session.act(action);
  return session.moment();
}
