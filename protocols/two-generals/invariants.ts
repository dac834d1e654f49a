/** The two properties that the generals need but cannot both have: agreement and an attack. */
import type { Finding, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import type { GeneralsState } from './index.ts';

export const agreement: Invariant = {
  id: 'two-generals/agreement',
  title: 'no general attacks alone',
  source: 'Gray, Notes on Data Base Operating Systems, 1978, §5.8.3.3.1',
  create: () => {
    const monitor: Monitor = { afterEvent: attacksAlone, fork: () => monitor };
    return monitor;
  },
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

function generals({ nodes }: WorldView) {
  return nodes.slice(0, 2).flatMap(({ id, state }) => {
    return state === null ? [] : [{ id, ...(state as GeneralsState) }];
  });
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
