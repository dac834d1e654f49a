/** Injects a failure of the advice into the advised configuration, and records what happens. */
import { payloadType, type Observation, type World } from '../../sim/engine/index.ts';
import { observe } from '../../sim/faults/nodes.ts';
import type { Advice } from '../../sim/advisor/index.ts';
import { measure, type Measured } from '../../sim/frontends/advice/simulation/measure.ts';
import { faultyScenario, type Times } from '../../sim/frontends/advice/simulation/scenarios.ts';
import { defaultSetup } from '../../sim/advisor/setups.ts';
import type { Trial } from '../../sim/advisor/trial.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { loadScenario, prepare, type ScenarioInput } from '../../sim/scenario/index.ts';
import type { RunObserver } from '../../sim/trace/index.ts';

/** A log event or a sent message. */
interface Happening {
  readonly name: string;
  readonly ms: number;
  readonly node: number;
  readonly data: unknown;
}

export interface TrialRun extends Times {
  readonly advice: Advice;
  readonly trial: Trial;
  readonly world: World;
  readonly measured: Measured;
  readonly happenings: readonly Happening[];
  /** The nodes in the last moment of the fault. Null for one that is down. */
  readonly during: readonly (Observation | null)[];
}

interface Variation {
  /** Delays the fault until the state of the last node satisfies this. */
  readonly when?: ((state: never) => boolean) | undefined;
  readonly more?: Partial<ScenarioInput>;
}

const SEED = '2';

function prepared(input: object) {
  const loaded = loadScenario(JSON.stringify(input), { file: 'trial', catalogue });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return prepare(loaded.scenario, { seed: SEED, catalogue });
}

/** A run without the fault is the same until the fault. */
function firstMs(input: ScenarioInput, times: Times, when: (state: never) => boolean): number {
  let found = Infinity;
  const afterEvent: RunObserver['afterEvent'] = ({ now, nodes }) => {
    const isReady = now > 1000 * times.from && when(nodes.at(-1)?.state as never);
    if (isReady) found = Math.min(found, Math.ceil(now / 1000));
  };
  measure(prepared({ ...input, faults: [], duration: `${times.to}ms` }), [{ afterEvent }]);
  return found;
}

export function runTrial(advice: Advice, trial: Trial, { when, more }: Variation): TrialRun {
  const { input, times } = faultyScenario(advice, defaultSetup(advice), trial);
  const from = when === undefined ? times.from : firstMs(input, times, when);
  const to = times.to + from - times.from;
  const end = times.end + from - times.from;
  const faults = input.faults?.map((fault) => Object.assign({}, fault, { at: `${from}ms` }));
  const ready = prepared({ ...input, faults, duration: `${end}ms`, ...more });
  const happenings: Happening[] = [];
  let world!: World; // `begin` sets it.
  let during: TrialRun['during'] = [];
  const note = (name: string, node: number, data: unknown): void => {
    // Nodes start before `begin`.
    happenings.push({ name, ms: (world?.now ?? 0) / 1000, node, data });
  };
  const observer: RunObserver = {
    begin(started) {
      world = started;
    },
    onLog: (node, { event, context }) => note(event, node, context),
    onSend: ({ from: node, payload }) =>
      note(
        payload !== null && 'response' in payload && !('type' in payload)
          ? 'reply'
          : payloadType(payload),
        node,
        payload,
      ),
    afterEvent() {
      if (world.now < 1000 * to) during = world.nodes.map(({ index }) => observe(world, index));
    },
  };
  const measured = measure(ready, [observer]);
  return { advice, trial, world, measured, happenings, during, from, to, end };
}
