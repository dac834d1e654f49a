/** Right modules that observe only the required fields pass `strict` at every entry point. */
import { copyFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { RAFT_EARLY_WARNINGS } from '../../../sim/load/registry/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { sampleOf } from '../../helpers/sample.ts';
import { slow } from '../../helpers/slow.ts';
import { brief, verdictIn } from '../evidence/verdict-of.ts';
import { campaignOf, columns, resultOf, type EntryName } from './entry-points.ts';
import { cellOf, inFolder, type Result } from './results.ts';
import { smallRaft, tickets } from './sources.ts';
import { FIGURE_3, type Subject } from './subjects.ts';

const root = temporaryFolder();

function moduleOf(kind: 'Raft' | 'protocol', source: string): Subject {
  const folder = mkdtempSync(join(root, 'module-'));
  const protocol = join(folder, 'module.mjs');
  const file = join(folder, 'test.yaml');
  const duration = kind === 'Raft' ? '2s' : '6s';
  const scenario = { protocol, cluster_config: { nodes: 3 }, duration };
  copyFileSync('test/invariants/raft/small-raft.mjs', join(folder, 'small-raft.mjs'));
  writeFileSync(protocol, source);
  writeFileSync(file, JSON.stringify({ name: kind, ...scenario, protocol: './module.mjs' }));
  if (kind === 'Raft') return { kind, folder, file, scenario, runs: 16, invariants: FIGURE_3 };
  return { kind, folder, file, scenario, runs: 16, invariants: ['tickets/limited'] };
}

const observing = (fields: string, takesPuts = false): Subject =>
  moduleOf(
    'protocol',
    `${tickets('right')}
    Object.assign(protocol, { takesPuts: ${takesPuts}, observe: () => (${fields}) });`,
  );

const FOUR_FIELDS = 'role, term, commitIndex, log';
const raft = moduleOf('Raft', smallRaft(FOUR_FIELDS));
const namingRaft = moduleOf('Raft', smallRaft(FOUR_FIELDS));
const votingRaft = moduleOf('Raft', smallRaft(`${FOUR_FIELDS}, votedFor`));

const rows = [
  ['a Raft with four fields', raft],
  ['no log', observing('{ log: null }')],
  ['only a log', observing('{ log: { firstIndex: 1, lastIndex: 0, termAt: () => 0 } }')],
  ['only a quorum', observing('{ log: null, quorum: 2 }')],
] as const;

const STRICT = { strict: true } as const;
let campaign: ReturnType<typeof campaignOf> | undefined;

async function resultAt(name: EntryName, subject: Subject): Promise<Result> {
  if (name !== 'campaign') return resultOf(name, subject, STRICT);
  const all = rows.map(([, one]) => one);
  campaign ??= inFolder(root, () => campaignOf(all, STRICT));
  return (await campaign)(subject);
}

describe.each(rows)('%s', (_, subject) => {
  const names = columns.filter(([, { takes }]) => takes.includes(subject.kind));
  const row = rows.findIndex(([, other]) => other === subject);
  slow.each(sampleOf(3, names, row).map(([name]) => name))('%s', async (name) => {
    expect(cellOf(await resultAt(name, subject), [])).toBe('passed');
  });
});

const naming = (id: string): object => ({
  protocol: './module.mjs',
  cluster_config: { nodes: 3 },
  duration: '2s',
  invariants: [...FIGURE_3, id],
  skip: RAFT_EARLY_WARNINGS.filter((other) => other !== id),
});

slow.each([
  ['raft/one-vote-per-term', 'votedFor'],
  ['raft/commit-on-majority', 'electorates'],
])('a test that names %s is told to report %s', async (id, field) => {
  const { folder } = namingRaft;
  for (const runs of [undefined, 16]) {
    const { outcome, reasons, warnings } = await verdictIn(folder, naming(id), runs);
    expect([outcome, warnings]).toEqual(['inconclusive', undefined]);
    expect(reasons).toContainEqual({
      code: 'named-untested',
      data: { invariants: [id], field },
      message: expect.stringContaining(field),
    });
  }
});

slow('with its field, a named early warning passes', async () => {
  const scenario = { ...naming('raft/one-vote-per-term'), strict: true };
  expect(brief(await verdictIn(votingRaft.folder, scenario, 16))).toBe('passed');
});

const forgetful = moduleOf('Raft', `${smallRaft(FOUR_FIELDS)} protocol.durable = ['log'];`);

slow('a module that does not store its term is warned', async () => {
  const faults = [{ at: '1s', crash: 'n1', for: '100ms' }];
  const scenario = { ...forgetful.scenario, protocol: './module.mjs', faults };
  expect(brief(await verdictIn(forgetful.folder, scenario))).toBe('passed (raft-term-lost)');
});

const onlyLog = observing('{ log: { firstIndex: 1, lastIndex: 0, termAt: () => 0 } }', true);

slow('a log without `decided` is not blamed for a lack of progress', async () => {
  const scenario = { ...onlyLog.scenario, protocol: './module.mjs' };
  const invariants = ['liveness/core-makes-progress'];
  const { failures, reasons } = await verdictIn(onlyLog.folder, { ...scenario, invariants }, 100);
  expect(failures).toEqual([]);
  expect(reasons.map(({ data }) => data['field'])).toContain('decided');
});
