/** After the faults, updates are acknowledged, and every running server is in the chain again. */
import { noStall, type Wait } from '../../../invariants/index.ts';
import type { Invariant, WorldView } from '../../../sim/engine/index.ts';
import { placeIn } from '../../common/index.ts';
import type { Configuration } from '../messages.ts';
import type { ChainOptions } from '../options.ts';
import type { ChainState } from '../state.ts';
import { stateOf, tailOf } from './servers.ts';

export const progress: Invariant = noStall<ChainOptions>(
  {
    id: 'chain-replication/progress',
    title: 'without faults, every running server rejoins the chain, and updates are acknowledged',
    source: 'van Renesse and Schneider 2004, §3',
  },
  {
    attemptMs: ({ suspectMaxMs }) => suspectMaxMs,
    attempts: 10,
    isServed,
    waits,
    judgesIdleCluster: true,
  },
);

function masterIn(world: WorldView): ChainState | null {
  return stateOf(world, world.nodes.length - 1);
}

function serverIn(world: WorldView, name: string | null | undefined): ChainState | null {
  return stateOf(world, placeIn(world.nodeIds, name ?? ''));
}

/** The master must run, and so must one of the servers that have the history. */
function isServed(world: WorldView): boolean {
  if (world.nodes.some(({ status }) => status === 'paused')) return false;
  const chain = masterIn(world)?.configuration.chain ?? [];
  return chain.some((name) => serverIn(world, name) !== null);
}

function waits(world: WorldView): Wait[] {
  const { configuration, self: master } = masterIn(world) as ChainState;
  const { chain, joining } = configuration;
  if (joining !== null) return [joinOf(world, configuration, joining)];
  return world.nodes.flatMap(({ id: node, index }): Wait[] => {
    const state = stateOf(world, index);
    const isInChain = placeIn(chain, node) >= 0;
    if (state === null) {
      return isInChain ? [{ node: master, subject: `the removal of ${node}`, step: 0 }] : [];
    }
    if (!isInChain) return node === master ? [] : [{ node, subject: 'its join', step: 0 }];
    if (state.stable >= state.log.lastIndex) return [];
    return [{ node, subject: "the tail's acknowledgement", step: state.stable }];
  });
}

/**
 * The history from before the join may be long, so each of its updates is a step. After those, the
 * joining server must come closer to what the tail has acknowledged.
 */
function joinOf(world: WorldView, configuration: Configuration, node: string): Wait {
  const { epoch } = configuration;
  const subject = 'the end of its join';
  const joiner = serverIn(world, node);
  const tail = serverIn(world, tailOf(configuration));
  if (joiner?.configuration.epoch !== epoch || tail === null) return { node, subject, step: epoch };
  const { lastIndex, lastTerm } = joiner.log;
  if (lastTerm < epoch) return { node, subject, step: `${epoch} ${lastIndex}` };
  return { node, subject, step: `${epoch} new`, left: Math.max(0, tail.stable - lastIndex) };
}
