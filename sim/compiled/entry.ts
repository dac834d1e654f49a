/** Turns a WebAssembly module into a catalogue entry. */
import { z } from 'zod';
import { anyRaft } from '../../invariants/index.ts';
import { erase } from '../engine/index.ts';
import type { ProtocolEntry } from '../scenario/index.ts';
import { MOST_BYTES, InvalidModuleError } from './binary/index.ts';
import { fromText, toLine } from './bytes.ts';
import { Core, DEFAULT_STEPS } from './core.ts';
import { coreInvariants } from './invariants.ts';
import type { CoreState } from './process.ts';
import { coreProtocol } from './protocol.ts';

/** The module interface has no vote and no voters, so these could never fail. */
const UNREPORTED = new Set([
  'raft/commit-in-own-term',
  'raft/commit-on-majority',
  'raft/leader-has-votes',
  'raft/one-vote-per-term',
]);

function isReportable({ id }: { readonly id: string }): boolean {
  return !UNREPORTED.has(id);
}

const limits = { max_steps: DEFAULT_STEPS, max_growth_mb: 16 };
const field = z.union([z.string(), z.number()]);
const requests = z.array(z.object({ type: z.string() }).catchall(field));
/** The options that every module has. */
const common = {
  search_requests: requests,
  max_steps: z.int().min(1000).max(1_000_000_000),
  max_growth_mb: z
    .number()
    .min(0)
    .max(MOST_BYTES >> 20),
};

/** Whether a scenario's `protocol` names a WebAssembly module. */
export function isCore(name: string): boolean {
  return name.endsWith('.wasm');
}

/** Returns the entry, or an error message. */
export function coreEntry(name: string, bytes: ArrayBuffer): ProtocolEntry | string {
  try {
    return entryOf(new Core(name, new Uint8Array(bytes)));
  } catch (error) {
    if (!(error instanceof InvalidModuleError)) throw error;
    const why = toLine(fromText(error.message), Infinity);
    return `the WebAssembly module ${name} cannot be loaded: ${why}`;
  }
}

function entryOf(core: Core): ProtocolEntry {
  const { options, consistency, fifo } = core.declaration;
  const protocol = erase(coreProtocol(core));
  const own = Object.entries(options).map(
    ([name, value]) => [name, typeof value === 'number' ? z.number() : z.boolean()] as const,
  );
  const raft = anyRaft(core.isRaft, {
    read({ nodes }, node) {
      const state = (nodes[node]?.state ?? null) as CoreState | null;
      // A trap may have left the log half reported.
      return state === null || state.failure !== null ? null : protocol.observe(state);
    },
  });
  return {
    name: core.name,
    description: protocol.paper,
    create: () => protocol,
    optionsSchema: z.strictObject({ ...Object.fromEntries(own), ...common }).partial(),
    options: (written) => ({ ...limits, ...options, ...written }),
    searchRequests: (written) => requests.parse(written['search_requests'] ?? []),
    exhaustion: () => ({ symmetric: false, timers: {}, states: 100_000 }),
    consistency,
    fifo,
    invariants: [...raft.invariants.filter(isReportable), ...coreInvariants],
    unpromised: raft.unpromised.filter(isReportable),
    mutants: [],
  };
}
