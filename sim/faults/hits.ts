/** Decides for each fault of a run whether it has hit something. The time is linear. */
import type { FaultAction, Hit, Mark, Struck, World } from '../engine/index.ts';
import { isArming } from './arming.ts';
import { lacksItsCall } from './effects/failpoints.ts';
import type { FailpointFault } from './failpoint.ts';
import type { Fault, HealFault } from './fault.ts';
import type { Family } from './kinds/row.ts';
import { familyOf, isMiss, rowOf, targetOf } from './kinds/table.ts';

export interface Outcome {
  readonly action: FaultAction;
  /**
   * `missed`: it was not injected, or a call that had to come did not. `idle`: it was injected, and
   * met nothing to act on.
   */
  result: 'hit' | 'idle' | 'missed';
  /** It has stopped no node, but keeps one stopped for longer. */
  readonly isProlonging?: boolean;
}

interface Waiting {
  readonly outcome: Outcome;
  readonly family: Family | null;
  readonly event: number;
  readonly untilUs: number;
  readonly isHitOnce: boolean;
}

/** Oldest first. */
export function outcomesOfFaults(world: World): Outcome[] {
  const watch = new Watch();
  const hits = oldestFirst<Hit>(world.hits);
  const unreached = unreachedArmings(world);
  let next = 0;
  const takeHitsBefore = (event: number): void => {
    while ((hits[next]?.event ?? Infinity) < event) watch.take(hits[next++] as Hit);
  };
  const outcomes = oldestFirst<Struck>(world.struck).map((struck): Outcome => {
    const { action, done, event = -1 } = struck;
    takeHitsBefore(event);
    if (isMiss(done) || unreached.has(struck))
      return { action, result: 'missed', isProlonging: 'prolonged' in done };
    if (done.kind === 'heal') watch.heal((done as HealFault).what, event);
    const marks = rowOf(done.kind)?.awaits?.(done as Fault) ?? null;
    return marks === null ? { action, result: 'hit' } : watch.add(struck, marks);
  });
  takeHitsBefore(Infinity);
  return outcomes;
}

/** The faults that still wait for their first hit. */
class Watch {
  private readonly waiting = new Map<string, Waiting[]>();
  /** The event of the latest `heal` of each family. */
  private readonly healed = new Map<string | null, number>();

  add({ action, done, at = 0, event = -1 }: Struck, marks: readonly Mark[]): Outcome {
    const outcome: Outcome = { action, result: 'idle' };
    const { isHitOnce = false, outlastsFault } = targetOf(done as Fault);
    const { forUs } = action;
    const untilUs = typeof forUs === 'number' && !outlastsFault ? at + forUs : Infinity;
    const one = { outcome, family: familyOf(done.kind), event, untilUs, isHitOnce };
    for (const key of marks.map(keyOf)) {
      const others = this.waiting.get(key);
      if (others === undefined) this.waiting.set(key, [one]);
      else others.push(one);
    }
    return outcome;
  }

  heal(what: HealFault['what'], event: number): void {
    this.healed.set(what, event);
  }

  take(hit: Hit): void {
    const key = keyOf(hit);
    const all = this.waiting.get(key) ?? [];
    this.waiting.delete(key);
    for (const one of all) {
      if (one.isHitOnce && one !== all.at(-1)) continue;
      const healedAt = Math.max(this.healed.get('all') ?? -1, this.healed.get(one.family) ?? -1);
      if (hit.at <= one.untilUs && healedAt <= one.event) one.outcome.result = 'hit';
    }
  }
}

const keyOf = ({ effect, place }: Mark): string => `${effect} ${place}`;

/** The faults that have waited for a request or a file call that had to come, and has not. */
function unreachedArmings(world: World): Set<Struck> {
  const unreached = new Set<Struck>();
  const laterErrors = new Set<string>();
  for (let link = world.struck; link !== null; link = link.before) {
    const { done } = link;
    const nodes = done['nodes'] as readonly string[];
    if (done.kind === 'failpoint') {
      if (isArming(done) && lacksItsCall(world, done as FailpointFault)) unreached.add(link);
    } else if (done.kind === 'error-reply') {
      if (!isArming(done)) for (const node of nodes) laterErrors.add(node);
      else if (!nodes.some((node) => laterErrors.has(node))) unreached.add(link);
    }
  }
  return unreached;
}

function oldestFirst<Link extends { readonly before: Link | null | undefined }>(
  latest: Link | null | undefined,
): Link[] {
  const all: Link[] = [];
  for (let link = latest; link; link = link.before) all.push(link);
  return all.toReversed();
}
