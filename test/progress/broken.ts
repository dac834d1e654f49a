/** Makes any built-in protocol stall, so that one table can test all checks of progress. */
import type { AnyProtocol } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import type { Catalogue } from '../../sim/scenario/index.ts';

export type Flaw = 'none' | 'silent' | 'flooding';

/** The period of a flood, in milliseconds. */
const FLOOD_MS = 0.01;

/** Its nodes ignore these types of messages and these timers. Default: all. */
function ignoring(protocol: AnyProtocol, names?: readonly string[]): AnyProtocol {
  const without = (handlers: object) =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handler]) => [
        name,
        names === undefined || names.includes(name) ? () => {} : handler,
      ]),
    );
  return {
    ...protocol,
    onMessage: without(protocol.onMessage),
    onTimer: without(protocol.onTimer),
  };
}

function flooding(protocol: AnyProtocol): AnyProtocol {
  return {
    ...protocol,
    start(durable, options, effects) {
      effects.setTimer('flood', FLOOD_MS, FLOOD_MS);
      return protocol.start(durable, options, effects);
    },
    onTimer: {
      ...protocol.onTimer,
      flood: (_state, effects) => effects.setTimer('flood', FLOOD_MS, FLOOD_MS),
    },
  };
}

/** The catalogue in which the protocol `name` has this flaw. */
export function catalogueWith(name: string, flaw: Flaw, ignored?: readonly string[]): Catalogue {
  const entry = catalogue.protocols.get(name);
  if (entry === undefined || flaw === 'none') return catalogue;
  const create: typeof entry.create = (...all) => {
    const stalling = ignoring(entry.create(...all), ignored);
    return flaw === 'flooding' ? flooding(stalling) : stalling;
  };
  const protocols = new Map([...catalogue.protocols, [name, { ...entry, create }] as const]);
  return { ...catalogue, protocols };
}
