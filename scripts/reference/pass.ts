/** The two tables of "What a pass means": which faults are injected, and what is checked. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { recordedHistory } from '../../invariants/history/of-programs.ts';
import { handlersDoNotThrow } from '../../sim/engine/index.ts';
import { faultNames, mayHave, modelNamesOf, ordinaryFaults } from '../../sim/faults/index.ts';
import { planParts, targetOf, typicalFaultOf } from '../../sim/faults/index.ts';
import type { Fault } from '../../sim/faults/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { classEntry, entryOf } from '../../sim/load/registry/module-entry.ts';
import { checksOfFields } from '../../sim/load/registry/own-defaults.ts';
import type { LoadClass } from '../../sim/classes/index.ts';
import { invariantsFor } from '../../sim/classes/invariants.ts';
import { programsEntry, type Cluster } from '../../sim/programs/cluster/entry.ts';
import { chosenIds, knownInvariants, usualKindsOf } from '../../sim/scenario/index.ts';
import type { ProtocolEntry, Wanted } from '../../sim/scenario/index.ts';
import { extraFaultNames } from '../../sim/scenario/schema/extra-faults.ts';
import { programs as programsSchema } from '../../sim/scenario/schema/programs.ts';
import { ofLinks, ofProtocols } from '../../sim/search/strategies/timed.ts';
import { quoted, table, type Row } from './markdown.ts';

export const PASS_PAGE = 'docs/verdicts.md';

const COLUMNS = ['protocol', 'class', 'programs'] as const;
type Column = (typeof COLUMNS)[number];

const [DEFAULT, SELDOM, ON_REQUEST] = ['**default**', 'seldom', 'on request'];

const pathOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** The page as written, with its tables made anew. */
export async function passPage(): Promise<string> {
  const [faults, checks] = [faultRows(), await checkRows()];
  return readFileSync(pathOf(PASS_PAGE), 'utf8')
    .replace(/^\| fault \|.*(?:\n\|.*)*/m, () => table(['fault', ...COLUMNS], faults))
    .replace(/^\| what must hold \|.*(?:\n\|.*)*/m, () =>
      table(['what must hold', ...COLUMNS], checks),
    );
}

/** An untimed run also repeats messages, and delivers them in any order. */
const OF_PROTOCOLS: readonly string[] = [...ofProtocols, ...ofLinks, 'duplicate', 'reorder'];
/** A search sets failpoints wherever a model allows `crash`. */
const OF_PROGRAMS: readonly string[] = [...usualKindsOf(true), 'failpoint'];
/** The first name is that of the mildest variant, which a swarm draws. */
const OF_SWARM = ordinaryFaults(3, planParts, 1).map(({ fault }) => modelNamesOf(fault)[0]);

function faultRows(): Row[] {
  const withoutModel = ['failpoint', 'cut-broadcast', 'lasting-cut', 'byzantine'];
  const faults = [
    ...faultNames.map((name) => [name, typicalFaultOf(name)] as const),
    ...withoutModel.map((kind) => [kind, { kind } as Fault] as const),
  ];
  const groups = new Map<string, string[]>();
  for (const [name, fault] of faults) {
    const cells = COLUMNS.map((column) => faultCell(name, fault, column)).join('\t');
    groups.set(cells, [...(groups.get(cells) ?? []), name]);
  }
  const rank = (cells: string): string =>
    cells
      .split('\t')
      .map((cell) => [DEFAULT, SELDOM, ON_REQUEST, 'cannot'].indexOf(cell))
      .join('');
  return [...groups]
    .toSorted(([a], [b]) => Number(rank(a)) - Number(rank(b)))
    .map(([cells, names]) => [quoted(names), ...cells.split('\t')]);
}

function faultCell(name: string, fault: Fault, type: Column): string {
  if (!mayHave({ type, isFifo: false }, targetOf(fault))) return 'cannot';
  if (type !== 'programs') {
    if (OF_PROTOCOLS.includes(name) || (type === 'class' && name === 'cut-broadcast'))
      return DEFAULT;
    return OF_SWARM.includes(name) ? SELDOM : ON_REQUEST;
  }
  if (OF_PROGRAMS.includes(name)) return DEFAULT;
  // Programs take no `extra_faults`.
  const isOnlyExtra = (one: string) => one === name && !faultNames.some((kind) => kind === one);
  return extraFaultNames.some(isOnlyExtra) ? 'cannot' : ON_REQUEST;
}

/** Each row, with the checks of which one is enough. */
const CHECKS: Readonly<Record<string, readonly string[]>> = {
  'no handler throws, and no program exits with an error, unless its `restart` excuses it': [
    handlersDoNotThrow.id,
    'programs/no-uncaught-error',
  ],
  "Raft's five invariants": ['raft/state-machine-safety'],
  'nodes agree on their `decisions`': ['consensus/agreement'],
  'what clients saw is linearizable': ['history/linearizable', 'programs/linearizable'],
  'every operation of a client ends after the faults': ['programs/operations-end'],
  'a restarted program stays up': ['programs/comes-back'],
  'the cluster [commits again](liveness.md) after the faults': [
    'raft/liveness',
    'liveness/every-member-decides',
  ],
  'promises and votes follow the rules of Paxos': ['consensus/voting'],
  'a replica casts one vote in a view': ['consensus/one-vote'],
  'a Raft confirms only committed writes': ['raft/confirmed-write-committed'],
  'votes respect the locks of Tendermint or HotStuff': ['consensus/locks'],
  'replicas hold the same data': ['consensus/same-data'],
};

async function checkRows(): Promise<Row[]> {
  const entries = { protocol: protocolEntry(), class: entryOfClass(), programs: await programs() };
  const cellsOf = COLUMNS.map((column) => checkCells(column, entries[column]));
  return Object.entries(CHECKS).map(([text, ids]) => {
    const cells = cellsOf.map((cellOf) => cellOf(ids));
    if (cells.every((cell) => cell === 'never')) throw new Error(`nothing checks ${ids.join()}`);
    return [text, ...cells];
  });
}

function checkCells(column: Column, entry: ProtocolEntry): (ids: readonly string[]) => string {
  const workload = { clients: 1, operations: 'register' };
  const wanted = (column === 'programs' ? {} : { workload }) as Wanted;
  // The engine always checks the handlers.
  const chosen = [handlersDoNotThrow.id, ...chosenIds(wanted, entry, catalogue)];
  if (column !== 'programs') chosen.push(...checksOfFields(OF_VOTERS));
  const known = knownInvariants(entry, catalogue).map(({ id }) => id);
  return (ids) => {
    if (ids.some((id) => chosen.includes(id))) return DEFAULT;
    return ids.some((id) => known.includes(id)) ? ON_REQUEST : 'never';
  };
}

/** The fields that turn a check on, besides those of a Raft. */
const OF_VOTERS = {
  decisions: [],
  promised: null,
  accepted: [],
  votes: [],
  lock: null,
  quorum: 3,
  lastApplied: 0,
  appliedData: {},
};

const observe = () => ({ role: 'follower', term: 0, commitIndex: 0, log: [], decisions: [] });
const protocol = { name: 'own', start: observe, observe, onMessage: {}, onTimer: {} };

function protocolEntry(): ProtocolEntry {
  return orThrow(entryOf('own', { protocol }, catalogue));
}

function entryOfClass(): ProtocolEntry {
  const probed = { seen: observe(), takesCommands: true };
  const checks = invariantsFor({} as never, probed as never);
  const load = () => ({ protocol, exported: {}, seen: observe(), ...checks });
  return orThrow(classEntry(load as unknown as LoadClass, 'own', 'own', {}));
}

function programs(): Promise<ProtocolEntry> {
  const cluster: Cluster = {
    programs: programsSchema.parse({ own: { run: './markdown.ts' } }),
    folder: pathOf('scripts/reference'),
    always: {},
    eventually: {},
    histories: recordedHistory('linearizable'),
  };
  return programsEntry(cluster);
}

function orThrow(entry: ProtocolEntry | string): ProtocolEntry {
  if (typeof entry === 'string') throw new Error(entry);
  return entry;
}
