/**
 * The lines of the phases that Schism adds around a test's load. No shrink can remove those
 * phases, so the story of a failure leaves them out, unless the violation refers to them.
 */
import type { World } from '../../engine/index.ts';
import { hasHadFault, programOn } from '../cluster/index.ts';
import type { Attempt } from '../maelstrom/index.ts';
import { adapterDriverOf } from './history.ts';
import type { Line } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';

export type Phase = 'start' | 'earlier read';

/** A start that has succeeded. */
export interface Start {
  /** The line that says so. */
  readonly ready: Line;
  readonly wasHit: boolean;
  /** The nodes that may have begun their load: only a workload of Schism waits for all others. */
  readonly working: readonly number[];
}

interface Told {
  readonly world: World;
  readonly start: Start | null;
  /** The time at which the story ends. */
  readonly until: number;
  /** Whether the violation or the final state refers to a line. */
  readonly isCited: (line: Line) => boolean;
}

/** Call it after the event in which the last program has become ready. */
export function startOf(world: World, ready: Line): Start {
  const own = world.nodes.filter((node) => {
    const state = programOn(node);
    return state?.life.isUserCode === true && state.isTestedServer !== true;
  });
  const working = world.driver === undefined ? own.map(({ index }) => index) : [];
  return { ready, wasHit: hasHadFault(world), working };
}

/** The lines to leave out, each with its phase. */
export function cutByPhase(all: readonly Line[], told: Told): Map<Line, Phase> {
  const { world, start, until, isCited } = told;
  const cut = new Map<Line, Phase>();
  if (start === null || until < start.ready.at) return cut;
  const leaveOut = (part: readonly Line[], phase: Phase): void => {
    if (part.some(isCited)) return;
    for (const line of part) if (!mayBeLoad(line, start)) cut.set(line, phase);
  };
  const lines = all.filter(({ kind, nodes }) => kind !== 'fault' && nodes.length > 0);
  const early = lines.filter((line) => isInStart(line, start));
  if (!start.wasHit) leaveOut(early, 'start');

  const attempts = (adapterDriverOf(world)?.attempts ?? []).filter(({ at }) => at <= until);
  for (const [client, own] of groupBy(attempts, ({ node }) => [node])) {
    const byAttempt = groupBy(
      lines.filter(({ nodes }) => nodes.includes(client)),
      (line) => [own.findLast(({ event }) => event <= line.event)],
    );
    for (const attempt of own) {
      const part = byAttempt.get(attempt) ?? [];
      if (attempt.phase === 'first reads') leaveOut(part, 'start');
      else if (isSuperseded(attempt, own)) leaveOut(part, 'earlier read');
    }
  }
  return cut;
}

function isInStart({ order, inputs }: Line, { ready }: Start): boolean {
  return order < ready.order && inputs.every((event) => event <= ready.event);
}

function mayBeLoad({ kind, nodes }: Line, { working }: Start): boolean {
  return kind !== 'log' && nodes.some((node) => working.includes(node));
}

/** Whether a final read was made again. `own`: the attempts of its client. */
function isSuperseded({ event, finalRead }: Attempt, own: readonly Attempt[]): boolean {
  return finalRead !== null && own.some((one) => one.event > event && one.finalRead === finalRead);
}
