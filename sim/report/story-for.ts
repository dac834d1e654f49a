/** Chooses the observer that tells a run. */
import { catalogue as shipped } from '../load/registry/index.ts';
import { filesNamedIn, mayLie, nodeKindOf } from '../scenario/index.ts';
import type { Prepared, WithNodes } from '../scenario/index.ts';
import { runScenario } from '../trace/index.ts';
import { Story, type PlayAgain, type RunTeller } from './story/index.ts';
import { panelOf } from './viewer/index.ts';

/**
 * With `playAgain`, a protocol's run prepares the story of a failure only if it fails. Unless the
 * caller knows better, a run with a schedule counts as shrunk.
 */
export function storyFor(
  of: WithNodes,
  playAgain?: PlayAgain,
  isShrunk = of.scenario.schedule.length > 0,
): RunTeller {
  const { scenario } = of;
  const own = nodeKindOf(of).story?.(scenario);
  if (own !== undefined) return own as RunTeller;
  const { protocol, schedule, shows = [] } = scenario;
  return new Story({
    // The state of a WebAssembly module is its memory, which has no fields.
    isUsers: !shipped.protocols.has(protocol) && !protocol.endsWith('.wasm'),
    mayLieAtRandom: mayLie(scenario.network_assumptions) && schedule.length === 0,
    isShrunk,
    hasSchedule: schedule.length > 0,
    shows,
    panel: panelOf(protocol),
    playAgain,
  });
}

/**
 * Undefined if the story of a pass needs the steps too, which a schedule's does. Also if `text`
 * names a user's code, which may print, or may not repeat itself.
 */
export function playingAgain(
  text: string,
  prepared: Prepared,
  prepare: () => Prepared,
): PlayAgain | undefined {
  if (prepared.prefix.length > 0 || filesNamedIn(text).length > 0) return undefined;
  return (observer, maxEvents) => {
    const fresh = prepare();
    runScenario({ ...fresh, limits: { ...fresh.limits, maxEvents } }, { observers: [observer] });
  };
}
