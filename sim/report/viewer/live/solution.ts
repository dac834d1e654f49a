/** Checks a student's solution of a challenge by repeating its actions. */
import type { Catalogue } from '../../../scenario/index.ts';
import { countOf, exceededLimit, isGoalReached, type Challenge } from '../model/challenge.ts';
import { parseLink } from './parse-link.ts';
import { replay } from './replay.ts';
import { Session } from './session.ts';

export type Judgement =
  | { readonly outcome: 'solved'; readonly actions: number; readonly violation: string }
  | { readonly outcome: 'not solved' | 'unreadable'; readonly reason: string };

const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** The link gives only actions and times. The cluster, rule, goal and limits are the teacher's. */
export function judge(challenge: Challenge, address: string, catalogue: Catalogue): Judgement {
  const link = parseLink(address);
  if (typeof link === 'string') return { outcome: 'unreadable', reason: link };
  const exceeded = exceededLimit(challenge, link.past);
  if (exceeded !== null) return { outcome: 'not solved', reason: exceeded };
  const { session, problem } = replay(() => new Session(challenge.setup, catalogue), link);
  if (problem !== undefined) return { outcome: 'not solved', reason: problem };
  const { scene } = session.moment();
  if (!isGoalReached(challenge, scene)) {
    return { outcome: 'not solved', reason: `${challenge.setup.goal} still holds.` };
  }
  return { outcome: 'solved', actions: countOf(link.past), violation: scene.violation ?? '' };
}

/** Why the challenge's cluster cannot start. Null if it can. */
export function startProblem({ setup }: Challenge, catalogue: Catalogue): string | null {
  try {
    new Session(setup, catalogue).skipFirstWait();
    return null;
  } catch (error) {
    return messageOf(error);
  }
}

/** Why a student could not send this request of the challenge. Null if they can. */
export function requestProblem(
  { setup }: Challenge,
  command: string,
  catalogue: Catalogue,
): string | null {
  const session = new Session(setup, catalogue);
  const node = session.moment().scene.nodes[0]?.name ?? '';
  try {
    session.act({ type: 'request', node, command });
    return null;
  } catch (error) {
    return messageOf(error);
  }
}
