/** Subjects that once got a wrong verdict, each beside its twin with the opposite behaviour. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runsToFind } from '../../helpers/finds.ts';
import { withSlashes } from '../../helpers/paths.ts';
import type { ProgramTest } from './corrected-programs.ts';
import { tickets } from './sources.ts';
import type { Subject } from './subjects.ts';

const RUNS = 16;
/** One run in this many ends with a node down, which a wrong roll call needs. */
const MEAN_RUNS_TO_DOWN = 16;
/** The runs of a right roll call. */
export const ROLL_CALL_RUNS = 4 * MEAN_RUNS_TO_DOWN;

/** Writes subjects into folders of `root`, which are named in the order of the calls. */
export function subjectsIn(root: string) {
  let folders = 0;
  function folderWith(files: Readonly<Record<string, string>>): string {
    const folder = join(root, `subject-${++folders}`);
    mkdirSync(folder);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return folder;
  }

  function module(kind: 'protocol' | 'class', source: string, ids: string[], more = {}): Subject {
    const fields = { cluster_config: { nodes: 3 }, duration: '6s', ...more };
    const written = JSON.stringify({ name: kind, protocol: './module.mjs', ...fields });
    const folder = folderWith({ 'module.mjs': source, 'test.yaml': written });
    const scenario = { protocol: join(folder, 'module.mjs'), ...fields };
    return { kind, folder, file: join(folder, 'test.yaml'), runs: RUNS, scenario, invariants: ids };
  }

  return {
    /** It shows a log and takes puts, but promises only to sell tickets. */
    withLog(behaviour: 'right' | 'never making progress'): Subject {
      const log = '{ firstIndex: 1, lastIndex: 1, termAt: () => 1 }';
      const source = `${tickets(behaviour)}
        protocol.takesPuts = true;
        protocol.observe = () => ({ leads: true, decided: 1, log: ${log} });`;
      return module('protocol', source, ['tickets/selling']);
    },

    /** Each node waits until it has heard `wanted` nodes, although a quorum has two. */
    rollCall(wanted: number, needsOnlyQuorum?: boolean): Subject {
      const subject = module('protocol', rollCall(wanted, needsOnlyQuorum), ['roll-call/ends']);
      const isWrong = wanted > 2 && needsOnlyQuorum !== false;
      return { ...subject, runs: isWrong ? runsToFind(MEAN_RUNS_TO_DOWN) : ROLL_CALL_RUNS };
    },

    /** The monitor of `tickets/selling` also reports `tickets/limited`, which is violated. */
    reportingFor(invariant: string, skip: string[]): Subject {
      const source = `${tickets('wrong')}
        const [limited, , selling] = invariants;
        const { afterEvent } = limited.create();
        const ofBoth = {
          afterEvent(world, node) {
            const finding = afterEvent(world, node);
            return finding && { ...finding, invariant: '${invariant}' };
          },
          fork: () => ofBoth,
        };
        invariants.splice(0, 3, limited, { ...selling, kind: 'always', create: () => ofBoth });`;
      return module('protocol', source, ['tickets/selling'], { skip });
    },

    /** Its invariant is checked only at the end of a run, which only timed runs reach. */
    checkedAtEnd(isViolated: boolean): Subject {
      const source = `${tickets('right')}
        const atEnd = () => (${isViolated} ? { message: 'not closed', facts: [] } : null);
        invariants.splice(0, 3, invariant('closed', () => true, {}, { atEnd }));`;
      return { ...module('protocol', source, ['tickets/closed'], { duration: '1h' }), runs: 2 };
    },

    /** Each node decides a block whose payload is under a symbol. */
    hiding(payload: string, key = "'payload'"): Subject {
      const source = `export default (host) => {
        const decisions = [];
        const block = Object.defineProperty({ height: 1 }, ${key}, { value: ${payload} });
        setTimeout(() => decisions.push(block), 100);
        return { receive() {}, observe: () => ({ decisions }) };
      };`;
      return { ...module('class', source, ['consensus/agreement']), runs: 8 };
    },

    programs({ files, fields, rules, runs }: ProgramTest): Subject {
      const [[kind, own] = []] = Object.entries(rules ?? {});
      const sources = Object.entries(own ?? {}).map(([title, rule]) => `${title}: ${String(rule)}`);
      const scenario = { name: 'app', ...fields, ...(kind && { [kind]: './rules.mjs' }) };
      const folder = folderWith({
        ...files,
        ...(kind && { 'rules.mjs': `export const ${kind} = { ${sources.join()} };` }),
        'test.yaml': JSON.stringify(scenario),
      });
      const absolute = JSON.stringify(fields).replaceAll('"./', `"${withSlashes(folder)}/`);
      const simulated = {
        ...JSON.parse(absolute.replace('recovery_time', 'recoveryTime')),
        ...rules,
      };
      return { kind: 'program', folder, file: join(folder, 'test.yaml'), runs, simulated };
    },

    /** A fifth of its runs reach a limit. */
    oftenLimited(wrongPercent: number): Subject {
      const alone = { cluster_config: { nodes: 1 } };
      return module('protocol', rarelyWrong(20, wrongPercent), ['rare/right'], alone);
    },

    /** A program and its client, with these fields of a test. */
    program(more: object): Subject {
      const folder = folderWith({
        'app.cjs': "require('node:http').createServer((_, answer) => answer.end()).listen(80);",
        'client.mjs': "export default async () => (await fetch('http://app/')).text();",
      });
      const programs = { app: { run: join(folder, 'app.cjs') } };
      const client = join(folder, 'client.mjs');
      const simulated = { programs, client, clients: 1, duration: '1s', ...more };
      const file = join(folder, 'test.yaml');
      writeFileSync(file, JSON.stringify({ name: 'app', ...simulated }).replaceAll(folder, '.'));
      return { kind: 'program', folder, file, runs: 4, simulated };
    },
  };
}

export const rollCall = (wanted: number, needsOnlyQuorum: boolean | undefined): string => `
function call(_state, effects) {
  for (const node of effects.nodes) effects.send(node, { type: 'Present' });
  effects.setTimer('call', 400, 500);
}

export const protocol = {
  name: 'roll-call',
  takesPuts: false,
  durable: [],
  start(_durable, _options, effects) {
    effects.setTimer('call', 400, 500);
    return { present: {} };
  },
  onTimer: { call },
  onMessage: { Present: (state, from) => void (state.present[from] = true) },
  onRequest() {},
  observe: () => ({ decided: 1, log: null, quorum: 2 }),
};

const monitor = {
  afterEvent({ nodes, faultsPending, now, lastFaultAt }, node) {
    const { state } = nodes[node];
    if (state === null || faultsPending > 0 || now - lastFaultAt < 2e6) return null;
    const present = Object.keys(state.present).length;
    return present < ${wanted} ? { message: 'it waits', facts: [] } : null;
  },
  fork: () => monitor,
};

export const invariants = [{
  id: 'roll-call/ends',
  kind: 'eventually',
  needsOnlyQuorum: ${needsOnlyQuorum},
  title: 'every running node ends its roll call',
  source: 'none',
  create: () => monitor,
}];
`;

/** In these shares of its runs, it sets a timer beyond the limit, or violates its invariant. */
export const rarelyWrong = (limitedPercent: number, wrongPercent: number): string => `
export const protocol = {
  name: 'rare',
  durable: [],
  start(_durable, _options, effects) {
    effects.setTimer('draw', 100, 100);
    return { isWrong: false };
  },
  onTimer: {
    draw(state, effects) {
      const drawn = effects.choose(100);
      if (drawn < ${limitedPercent}) effects.setTimer('draw', 1e8, 1e8);
      state.isWrong = drawn >= 100 - ${wrongPercent};
    },
  },
  onMessage: {},
  onRequest() {},
  observe: () => ({ log: null }),
};

const monitor = {
  afterEvent: ({ nodes }, node) =>
    nodes[node].state?.isWrong ? { message: 'it is wrong', facts: [] } : null,
  fork: () => monitor,
};

export const invariants = [{ id: 'rare/right', title: 'right', source: '', create: () => monitor }];
`;
