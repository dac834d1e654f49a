/** Computes the states that the trace of a large cluster leaves out, by running its seed again. */
import { EndlessError } from '../../engine/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { loadScenario, prepare } from '../../scenario/index.ts';
import {
  withChecksOf,
  Digest,
  frame,
  FrameType,
  joinParts,
  runScenario,
} from '../../trace/index.ts';
import { snapshotEvery, stateHash, traceEncoder, type RunObserver } from '../../trace/index.ts';
import { openStore, type Store } from './model/store.ts';

/** Events times nodes, because a leader's state is compared after each of its events. */
const MOST_WORK = 100_000_000;

/**
 * The same run with states, as far around event `around` as `mostWork` allows. Null if the trace
 * has states, or if its scenario now gives another run. Only shipped code runs.
 */
export function withStates(store: Store, around = Infinity, mostWork = MOST_WORK): Store | null {
  const { header, footer, count } = store;
  if (header.states !== false || footer === null) return null;
  const { seed, engine, mutants, scenario, nodes } = header;
  const loaded = loadScenario(scenario.text, { file: scenario.file, catalogue });
  if (!loaded.ok) return null;
  const prepared = withChecksOf(footer, prepare(loaded.scenario, { seed, catalogue }));
  const length = Math.ceil(mostWork / nodes.length);
  const end = Math.min(count, Math.max(length, around + Math.ceil(length / 2)));
  const parts: Uint8Array[] = [];
  const record = {
    about: { engine, mutants, ...scenario },
    sink: (part: Uint8Array) => void parts.push(part),
    firstEvent: Math.floor(Math.max(0, end - length) / snapshotEvery) * snapshotEvery,
    mostEvents: end,
  };
  const digest = new Digest();
  const found = { isSame: count === 0 };
  const check: RunObserver = {
    afterEvent(world, { index }) {
      if (index !== count - 1 || digest.value !== footer.hash) return;
      const hashes = footer.stateHashes;
      found.isSame = !hashes || world.nodes.every((node, i) => stateHash(node) === hashes[i]);
    },
  };
  // The recorded run may have been interrupted long before its end.
  const limits = { ...prepared.limits, maxEvents: count };
  try {
    runScenario({ ...prepared, limits }, { record, observers: [digest, check] });
  } catch (error) {
    // The trace of a run that reached a limit is complete.
    if (!(error instanceof EndlessError)) throw error;
  }
  if (!found.isSame) return null;
  const computed: Store['header'] = { ...header, states: undefined, isComputed: true };
  parts[1] = frame(FrameType.header, traceEncoder().encode(computed));
  parts[parts.length - 1] = frame(FrameType.footer, traceEncoder().encode(footer));
  return openStore(joinParts(parts), true).store;
}
