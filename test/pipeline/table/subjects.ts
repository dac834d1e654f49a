/** The rows of the table. Each subject is a user's project, in a folder of its own. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Programs } from 'schism/programs';
import {
  echoNode,
  raft,
  service,
  store,
  storeClient,
  tickets,
  ticketsClass,
  type Behaviour,
} from './sources.ts';

export const KINDS = ['Raft', 'protocol', 'class', 'program', 'service', 'Maelstrom node'] as const;
export type Kind = (typeof KINDS)[number];

export interface Subject {
  readonly kind: Kind;
  readonly folder: string;
  /** Its scenario, or the executable file of a node or service. */
  readonly file: string;
  /** The length of a search. */
  readonly runs: number;
  /** The runs of `scenarios`, if a few are not enough. */
  readonly generatedRuns?: number;
  /** For a module: the fields of its scenario, and the invariants that a property asks for. */
  readonly scenario?: { readonly protocol: string; readonly cluster_config: { nodes: number } };
  readonly invariants?: readonly string[];
  /** For programs: the same test as options of `simulate`. */
  readonly simulated?: object;
}

export const FIGURE_3 = [
  'raft/election-safety',
  'raft/leader-append-only',
  'raft/log-matching',
  'raft/leader-completeness',
  'raft/state-machine-safety',
];

/** Every wrong seller of tickets fails within these runs, at every entry point. */
const TICKET_RUNS = 8;

const saved = ({ db = [] }: Programs): boolean => db.every((one) => one['unsaved'] !== true);

export function writeSubject(root: string, kind: Kind, behaviour: Behaviour): Subject {
  const folder = join(root, `${kind} ${behaviour}`.replaceAll(' ', '-'));
  mkdirSync(folder, { recursive: true });
  const write = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const writeScenario = (fields: object): string =>
    write('test.yaml', JSON.stringify({ name: kind, ...fields }).replaceAll(folder, '.'));

  switch (kind) {
    case 'Raft': {
      const scenario = {
        protocol: write('raft.mjs', raft(behaviour)),
        cluster_config: { nodes: 3 },
        workload: { clients: 1 },
        duration: '4s',
        ...(behaviour === 'never exercised' && {
          faults: [{ when: 'leader elected', after: '1h', crash: 'n1' }],
          allowed_faults: [],
        }),
      };
      const file = writeScenario(scenario);
      // Only this bug needs a search to show.
      const runs = behaviour === 'wrong' ? 100 : 16;
      // Few generated scenarios have a read after a fault, which a pass needs.
      const generatedRuns = behaviour === 'never making progress' ? 4 : runs;
      return { kind, folder, file, runs, generatedRuns, scenario, invariants: FIGURE_3 };
    }
    case 'protocol':
    case 'class': {
      const source = kind === 'class' ? ticketsClass : tickets;
      const scenario = {
        protocol: write('tickets.mjs', source(behaviour)),
        cluster_config: { nodes: 3 },
        duration: '6s',
      };
      const invariants = ['tickets/limited', 'tickets/selling'];
      return {
        kind,
        folder,
        file: writeScenario(scenario),
        runs: TICKET_RUNS,
        scenario,
        invariants,
      };
    }
    case 'program': {
      const shared = {
        programs: { db: { run: write('store.mjs', store(behaviour)) } },
        client: write('client.mjs', storeClient(behaviour)),
        clients: 1,
        faults: { kill: ['db'] },
        duration: '3s',
      };
      const always = write('rules.mjs', `export const always = { saved: ${String(saved)} };`);
      const file = writeScenario({ ...shared, always, early_warnings: ['always/saved'] });
      const simulated = { ...shared, always: { saved }, earlyWarnings: ['saved'] };
      return { kind, folder, file, runs: 4, simulated };
    }
    case 'service': {
      write('package.json', '{ "scripts": { "start": "node app.js" } }');
      return { kind, folder, file: write('app.js', service(behaviour)), runs: 4 };
    }
    case 'Maelstrom node':
      return { kind, folder, file: write('node.cjs', echoNode(behaviour)), runs: 2 };
  }
}
