/** Adds the setup, the trial start and readiness to the catalogue entry of the programs. */
import { during } from '../../../support/io/index.ts';
import {
  mixString,
  ModuleError,
  NotSimulatedError,
  type WorldConfig,
} from '../../../engine/index.ts';
import type { ResultCache } from '../../node/index.ts';
import type { ProtocolEntry, Scenario } from '../../../scenario/index.ts';
import { discover, plainWorld, type Discovery } from '../discover.ts';
import { nothingRefused } from '../refused-calls.ts';
import { allOwnHave, type NodeSpec } from '../protocol.ts';
import { runSetup } from './setup.ts';
import { awaitServers, startSeedOf } from './shared-start.ts';
import { Startup } from './startup.ts';
import type { Prepared, Role } from './state.ts';

interface Learned {
  readonly prepared: ReadonlyMap<string, Prepared>;
  readonly silent: Discovery['silent'];
  /** Why the setup failed. Each run throws it, where callers expect the errors of programs. */
  readonly error?: Error;
}

/** What a start without faults depends on, besides the programs. */
const keyOf = (what: string, { network, disk, options, invariants }: WorldConfig) => [
  what,
  network,
  disk,
  options,
  invariants.some(({ id }) => id === nothingRefused.id),
];

function discovered(specs: readonly NodeSpec[], plain: WorldConfig, cache: ResultCache): Discovery {
  const entry = cache<Discovery>(keyOf('trial start', plain));
  const known = entry.recall();
  if (known !== undefined) return known;
  const found = during('starting the programs, to see which listen', () => discover(specs, plain));
  entry.storeIfSlow(found);
  return found;
}

/** For programs without phases. */
export function lateServersAmong(
  specs: readonly NodeSpec[],
  cache: ResultCache,
): NonNullable<ProtocolEntry['lateServers']> {
  let found: Discovery | undefined;
  return (config, scenario, lateUs) => {
    // No other node can connect to a single program, and opaque ones are not examined.
    if (specs.length === 1 || allOwnHave(specs, 'isOpaque')) return new Map();
    found ??= discovered(specs, plainWorld(config, scenario), cache);
    const late = found.delays.filter((one) => one.refusedUs <= lateUs && one.listensUs > lateUs);
    return new Map(late.map(({ program, port }) => [program, port]));
  };
}

/** By the host of each client. */
function loadOf(specs: readonly NodeSpec[], { load: kind }: Scenario, seed: string) {
  const clients = specs.filter(({ role }) => role?.ready === 'client');
  return (
    kind && Object.fromEntries(clients.map(({ id }) => [id, { kind, salt: mixString(0, seed) }]))
  );
}

export function phasesOf(
  specs: readonly NodeSpec[],
  setup: NodeSpec | undefined,
  cache: ResultCache,
): Pick<ProtocolEntry, 'configure' | 'awaitReady'> {
  awaitServers(specs);
  const isShared = specs.some(({ versions }) => versions[0]?.sharesStarts);
  const shared = isShared && { startSeed: (seed: string) => `start ${startSeedOf(seed, true)}` };
  const apply = (prepared: Learned['prepared']) => {
    for (const { id, role } of specs) (role as Role).prepared = prepared.get(id);
  };
  const learn = (plain: WorldConfig): Learned => {
    try {
      const prepared = during('running the setup', () =>
        runSetup(specs, setup, plain, cache(keyOf('setup', plain))),
      );
      apply(prepared);
      return { prepared, silent: discovered(specs, plain, cache).silent };
    } catch (error) {
      if (!(error instanceof NotSimulatedError || error instanceof ModuleError)) throw error;
      return { prepared: new Map(), silent: [], error };
    }
  };
  let known: Learned | undefined;
  let startup: Startup;
  return {
    configure(given, scenario) {
      const config = { ...given, ...shared };
      if (known === undefined) {
        known = learn(plainWorld(config, scenario));
        apply(known.prepared);
        startup = new Startup(specs, new Set(known.silent));
      }
      // Without its setup a program may fail at once, and that must not count as a violation.
      if (known.error !== undefined) return { ...config, invariants: [] };
      // The options of programs are the plans of their machines, by host.
      const { calls } = scenario;
      const load = loadOf(specs, scenario, config.seed);
      const options = {
        ...(config.options as object),
        ...(calls && { calls }),
        ...(load && { load }),
      };
      return { ...config, options, startup: (world) => startup.advance(world) };
    },
    awaitReady(world) {
      if (known?.error !== undefined) throw known.error;
      startup.finish(world);
    },
  };
}
