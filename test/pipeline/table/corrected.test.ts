/** Further rows, under `strict`: a wrong and a right subject for each corrected verdict. */
import { describe, expect } from 'vitest';
import { temporaryFolder } from '../../cli/harness.ts';
import { isSampled } from '../../helpers/sample.ts';
import { slow } from '../../helpers/slow.ts';
import { expiring, polling, redirecting, restarting } from './corrected-programs.ts';
import { subscribing, writing } from './corrected-programs.ts';
import { ROLL_CALL_RUNS, subjectsIn } from './corrected-subjects.ts';
import { campaignOf, columns, isTested, resultOf, type EntryName } from './entry-points.ts';
import { cellOf, gapsOf, inFolder, shows, type Result } from './results.ts';
import type { Subject } from './subjects.ts';

const root = temporaryFolder();
const subjects = subjectsIn(root);
const STRICT = { strict: true } as const;

/** The cell of every entry point, and the exceptions. Null: the entry point is left out. */
type Row = [string, Subject, string, { readonly [Name in EntryName]?: string | null }?];

/** These make timed runs with the scenario's own faults, or with generated ones that all end. */
const plainRuns = (cell: string | null) => ({ run: cell, 'run --runs': cell, scenarios: cell });
/** A single run and a property end at the first limit. Campaigns are in limited-runs.test.ts. */
const END_AT_LIMIT = {
  run: null,
  'holds()': null,
  'holds(id)': null,
  scenarios: null,
  campaign: null,
};
/** For a right subject that needs many runs. Its wrong twin tests the other entry points. */
const SEARCH_AND_PROPERTY = {
  ...plainRuns(null),
  'search()': null,
  'holds(id)': null,
  campaign: null,
  action: null,
};
const DOWN = 'passed violated-while-node-down';
const LIMITED = ['tickets/limited'];
const CLOSED = 'failed tickets/closed';
const LOOP = 'failed programs/comes-back';
/**
 * For subjects with long runs. The campaign would give them too many, because it shares its runs
 * evenly. The action and `search()` would repeat the runs of `search`.
 */
const LONG = { campaign: null, action: null, 'search()': null };
const QUIET = { quiet: '1s' };
const SELLING = 'failed tickets/selling';

// prettier-ignore
const rows: Row[] = [
  ['a log without failover', subjects.withLog('right'), 'passed'],
  ['a log beside a violated invariant', subjects.withLog('never making progress'), SELLING],

  ['waits for a quorum', subjects.rollCall(2), 'passed', SEARCH_AND_PROPERTY],
  ['waits for all nodes', subjects.rollCall(3), DOWN, plainRuns('passed')],
  ['waits for all nodes, and says so', subjects.rollCall(3, false), 'passed', SEARCH_AND_PROPERTY],
  ['waits for all nodes, but denies it', subjects.rollCall(3, true), 'failed roll-call/ends',
    plainRuns('passed')],

  ['reports a skipped id', subjects.reportingFor('tickets/limited', LIMITED), 'passed'],
  ['reports an unknown id', subjects.reportingFor('tickets/other', LIMITED), SELLING],

  ['holds at the end', subjects.checkedAtEnd(false), 'passed', plainRuns(null)],
  // An extra run reaches its end, and finds it.
  ['is violated at the end', subjects.checkedAtEnd(true), CLOSED, plainRuns(null)],

  ['equal hidden fields', subjects.hiding('7'), 'passed'],
  // A campaign abandons the batches of a module that is refused.
  ['different hidden fields', subjects.hiding('host.id'), 'refused', { campaign: null }],
  ['different tags', subjects.hiding('host.id', "Symbol('tag')"),
    'inconclusive symbol-not-compared'],

  ['often at a limit', subjects.oftenLimited(0), 'inconclusive limit', END_AT_LIMIT],
  ['often at a limit, and wrong', subjects.oftenLimited(80), 'failed rare/right', END_AT_LIMIT],

  ['the default faults', subjects.program({}), 'passed'],
  ['stated faults', subjects.program({ faults: ['kill'] }), 'passed', plainRuns(null)],

  ['fails at every restart', subjects.programs(restarting(Infinity)), LOOP, LONG],
  ['fails at five restarts', subjects.programs(restarting(5)), 'passed', LONG],
  ['fails at every restart, with a quiet time', subjects.programs(restarting(Infinity, QUIET)),
    LOOP, LONG],
  ['fails at five restarts, with a quiet time', subjects.programs(restarting(5, QUIET)), 'passed',
    LONG],
  ['its rule expires during the restarts', subjects.programs(expiring(false)),
    'inconclusive check-ended-early', LONG],
  ['its rule fails because of the restarts', subjects.programs(expiring(true)),
    'failed always/valid', LONG],

  ['starts anew after a blackhole', subjects.programs(subscribing(false)), 'failed always/ordered',
    { ...plainRuns('passed'), ...LONG }],
  ['resumes after a blackhole', subjects.programs(subscribing(true)), 'passed', LONG],

  ['hangs after any reconnect', subjects.programs(polling(false)), 'failed eventually/works', LONG],
  ['hangs only while half-open', subjects.programs(polling(true)), 'passed known-failure', LONG],

  ['a write that always fails', subjects.programs(writing('SET a 1', 'LPUSH a 1')),
    'inconclusive write-invalid'],
  ['a write with a fallback', subjects.programs(writing('SETEX a 1.5 x', 'PSETEX a 1500 x')),
    'passed'],
  ['a write that also succeeds', subjects.programs(writing('SET a1 1', 'LPUSH a1 1', 'LPUSH a2 1')),
    'passed'],

  ['has no new leader', subjects.programs(redirecting('none')), 'failed workload/writes-resume',
    LONG],
  ['names its leader in a refusal', subjects.programs(redirecting('b')), 'passed', LONG],
];

function cellIn(row: Row, name: EntryName): string | null {
  const [, { kind }, all, others = {}] = row;
  const column = columns.findIndex(([other]) => other === name);
  if (name !== 'search' && !isSampled(4, rows.indexOf(row), column)) return null;
  if (others[name] !== undefined) return others[name];
  return isTested(kind, name) ? all : null;
}

/** A campaign shares its runs evenly, so the subjects that need many have their own. */
const needsManyRuns = ({ runs }: Subject): boolean => runs >= ROLL_CALL_RUNS;
const campaigns = new Map<boolean, ReturnType<typeof campaignOf>>();

async function resultAt(name: EntryName, subject: Subject): Promise<Result> {
  if (name !== 'campaign') return resultOf(name, subject, STRICT);
  const all = rows.filter((row) => cellIn(row, name) !== null).map(([, one]) => one);
  const isLong = needsManyRuns(subject);
  const group = all.filter((one) => needsManyRuns(one) === isLong);
  const campaign = campaigns.get(isLong) ?? inFolder(root, () => campaignOf(group, STRICT));
  campaigns.set(isLong, campaign);
  return (await campaign)(subject);
}

describe.each(rows.map((row) => [row[0], row] as const))('%s', (_, row) => {
  const [, subject] = row;
  let searched: Promise<Result> | undefined;
  const search = (): Promise<Result> => (searched ??= resultAt('search', subject));

  for (const [name, { takes }] of columns) {
    const cell = cellIn(row, name);
    if (!takes.includes(subject.kind) || cell === null) continue;
    slow(`${name}: ${cell}`, async () => {
      const result = await (name === 'search' ? search() : resultAt(name, subject));
      if (cell === 'refused') return expect(result.outcome).toBe(cell);
      // The lines after the first name the files of one entry point.
      const gaps = gapsOf((await search()).verdict).map((gap) => ({
        ...gap,
        message: gap.message.replace(/\n[^]*/, ''),
      }));
      expect(cellOf(result, gaps)).toBe(cell);
      if (cell !== DOWN) return;
      const example = { code: 'no-runs', data: {}, message: 'example: it waits trace:' } as const;
      expect(shows(result.text ?? '', example), 'the run of the warning').toBe(true);
    });
  }
});
