/** The generals decide at dawn. They need agreement and an attack, but cannot have both. */
import { diskOf, Settled, Stateless } from '../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import type { GeneralsOptions, GeneralsState } from './index.ts';

export const agreement: Invariant = {
  id: 'two-generals/agreement',
  title: 'no general attacks alone',
  source: 'Gray, Notes on Data Base Operating Systems, 1978, §5.8.3.3.1',
  create: () => new Stateless({ hasSubject: haveBothDecided, check: attacksAlone }),
};

export const attack: Invariant = {
  id: 'two-generals/attack',
  title: 'the generals eventually attack',
  source: 'Halpern and Moses, JACM 1990, §3 (it requires common knowledge, which is unattainable)',
  create: () => {
    const monitor: Monitor = { afterEvent: () => null, atEnd: staysAtHome, fork: () => monitor };
    return monitor;
  },
};

export const liveness: Invariant = {
  id: 'two-generals/liveness',
  holdsOnceJudged: true,
  needsOnlyQuorum: false,
  deadlineMs: ({ options }) => nightMs(options),
  title: 'both generals decide, at the latest one night after the last fault',
  source: 'Gray, Notes on Data Base Operating Systems, 1978, §5.8.3.3.1',
  create: () =>
    new Settled({
      activity: (state) => Number((state as GeneralsState).decision !== null),
      settleMs: nightMs,
      judge: undecided,
    }),
};

/** A restart begins the night again, and a clock may be slow. */
function nightMs(options: unknown): number {
  return 2 * (options as GeneralsOptions).dawnMs;
}

type General = Pick<GeneralsState, 'heard' | 'decision'> & { readonly id: string };

/** A general who is down has still done what his disk says. */
function generals({ nodes }: WorldView): General[] {
  return nodes.slice(0, 2).flatMap((node) => {
    const known = (node.state ?? diskOf(node)) as GeneralsState | null;
    return known === null ? [] : [{ id: node.id, heard: known.heard, decision: known.decision }];
  });
}

function haveBothDecided(world: WorldView): boolean {
  return generals(world).filter(({ decision }) => decision !== null).length === 2;
}

function undecided(world: WorldView): Finding | null {
  const waiting = generals(world).find(({ decision }) => decision === null);
  if (waiting === undefined) return null;
  const message = `${waiting.id} has not decided, although dawn has passed`;
  return { message, facts: [{ text: message, node: waiting.id }] };
}

function attacksAlone(world: WorldView): Finding | null {
  const decided = generals(world).filter(({ decision }) => decision !== null);
  const attacking = decided.find(({ decision }) => decision === 'attack');
  const staying = decided.find(({ decision }) => decision === 'stay');
  if (attacking === undefined || staying === undefined) return null;
  return {
    message: `${attacking.id} attacks alone: ${staying.id} stays`,
    facts: [attacking, staying].map(({ id, heard, decision }) => ({
      text: `${id} has heard ${heard} messengers and decides to ${decision}`,
      node: id,
    })),
  };
}

function staysAtHome(world: WorldView): Finding | null {
  const all = generals(world);
  if (all.length === 0 || all.some(({ decision }) => decision === 'attack')) return null;
  const heard = Math.max(...all.map((general) => general.heard));
  return {
    message: `${heard} messengers have confirmed each other, but neither general attacks`,
    facts: all.map(({ id, heard: own }) => ({
      text: `${id} has heard ${own}, and cannot know whether its answer has arrived`,
      node: id,
    })),
  };
}
