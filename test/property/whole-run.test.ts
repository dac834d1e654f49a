/** `holds(id)`, the verdict and the options of properties, on protocols in users' modules. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { plugin, reportingTo, runMatchers } from 'schism/property';
import { scenarios, schedules, subject, type Schedule } from 'schism/property';
import { paperRules, raft } from 'schism/protocols/raft';
import { search, searchFor, searchVerdict, summaryOf } from '../../sim/pipeline/index.ts';
import { strategyOf } from '../../sim/search/index.ts';
import { takeover } from '../../sim/search/strategies/takeover.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { runsToFind } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';

expect.extend(runMatchers);

const SAFETY = 'raft/election-safety';
const APPEND_ONLY = 'raft/leader-append-only';
const FIVE = [
  SAFETY,
  APPEND_ONLY,
  'raft/log-matching',
  'raft/leader-completeness',
  'raft/state-machine-safety',
];

const folder = temporaryFolder();
const reporter = reportingTo(folder);
const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
const warnings = (): string => warn.mock.calls.join('\n');
beforeEach(() => void warn.mockClear());
afterAll(() => warn.mockRestore());

type Rules = Partial<typeof paperRules>;
const base = { protocol: './raft.ts' };
const moduleWith = (rules: Rules) => ({ protocol: raft({ ...paperRules, ...rules }) });
const raftWith = (rules: Rules, more: object = {}) =>
  subject({ ...base, cluster_config: { nodes: 3 }, ...more }, moduleWith(rules));

function holding<Run extends Pick<Schedule, 'holds'>>(runs: fc.Arbitrary<Run>, id?: string) {
  return fc.property(runs, (run) => run.holds(id));
}

const votesTwice = raftWith({ voteIsFree: () => true });

describe('holds(id)', () => {
  slow('is shrunk for its invariant, and both kinds of path repeat it', () => {
    const property = holding(schedules(votesTwice), SAFETY);
    const { counterexample, counterexamplePath } = fc.check(property, { seed: 1 });
    expect(counterexample?.[0].violation?.invariant).toBe(SAFETY);
    expect(counterexample?.[0].steps.length).toBeLessThan(10);
    const path = counterexamplePath ?? '';
    const again = fc.check(property, { seed: 1, path, endOnFailure: true });
    expect(fc.stringify(again.counterexample)).toBe(fc.stringify(counterexample));
    expect(counterexample?.[0].holds('raft/lasting-vote')).toBe(false);
    const unshrunk = { seed: 1, path: path.replace(/:.*/, ''), endOnFailure: true, numRuns: 1 };
    expect(() => fc.assert(property, { ...unshrunk, reporter })).toThrow(
      /both elected leader[^]*first wrong step/,
    );
  });

  slow('answers for a whole batch, and so do the matchers', () => {
    for (const run of fc.sample(schedules(votesTwice, { batch: 60 }), { seed: 1, numRuns: 3 })) {
      expect(run.violation?.invariant).not.toBe(SAFETY);
      expect(run).toViolate(SAFETY);
      expect(() => expect(run).toHold(SAFETY)).toThrow('both elected leader');
    }
  });

  slow('passes a safe Raft that only breaks an early warning, which holds() fails', () => {
    // A late reply lowers matchIndex, which only makes the leader send entries again.
    const runs = schedules(raftWith({ newMatchIndex: (_progress, reply) => reply.matchIndex }));
    const options = { seed: 1, numRuns: 100, endOnFailure: true, reporter };
    expect(() => fc.assert(holding(runs), options)).toThrow('is an early warning');
    fc.assert(
      fc.property(runs, (run) => FIVE.every((id) => run.holds(id))),
      options,
    );
    expect(warnings()).toBe('');
  });

  slow('goes past an early warning in generated scenarios', () => {
    const module = moduleWith({ voteIsFree: () => true });
    const runs = scenarios({ base, module, faultFreeMs: 1000, clients: { clients: 0 } });
    expect(() => fc.assert(holding(runs, SAFETY), { seed: 1, reporter })).toThrow(
      /both elected leader[^]*first wrong step/,
    );
  });

  test('goes past a lack of progress to the end of the run', () => {
    const runs = schedules(raftWith({ voteIsFree: () => false }), { strategy: 'stalls' });
    const [run] = fc.sample(runs, { seed: 1, numRuns: 1 });
    expect(run?.violation?.invariant).toBe('raft/liveness');
    expect(run).toHold(SAFETY);
    expect(warnings()).toBe('');
  });

  test('fails if a handler throws', () => {
    const throwing = raftWith({
      voteIsFree() {
        throw new Error('not written yet');
      },
    });
    const property = holding(schedules(throwing), SAFETY);
    const [run] = fc.check(property, { seed: 1, endOnFailure: true }).counterexample ?? [];
    expect(run).toViolate('protocol/handlers-do-not-throw');
    expect(run).not.toViolate(SAFETY);
  });

  test('is inconclusive for an invariant that is not checked, and fc.check warns once', () => {
    const options = { seed: 1, numRuns: 3, endOnFailure: true };
    const skipping = () => holding(schedules(raftWith({}), { skip: [SAFETY] }), SAFETY);
    expect(fc.check(skipping(), options).failed).toBe(false);
    expect(warn.mock.calls).toEqual([[expect.stringContaining('remove it from skip')]]);
    expect(() => fc.assert(skipping(), options)).toThrow(/^inconclusive.*remove it from skip/);
  });
});

describe('the reporter', () => {
  const clients = {
    workload: { clients: 2 },
    skip: ['raft/liveness', 'liveness/core-makes-progress'],
  };
  const idleRules = { voteIsFree: () => false };
  const idle = raftWith(idleRules, clients);
  const right = raftWith({}, { workload: clients.workload, skip: ['raft/liveness'] });
  const options = { seed: 1, numRuns: 20, reporter };
  const strictly = { ...options, reporter: reportingTo(folder, { strict: true }) };
  const GAP = /no operation was confirmed/;

  slow('throws the reasons of a search', () => {
    expect(() => fc.assert(holding(schedules(idle)), options)).toThrow(GAP);
    expect(() => fc.assert(holding(schedules(idle)), strictly)).toThrow(GAP);
    expect(() => fc.assert(holding(schedules(idle, { strict: true })), options)).toThrow(GAP);
    const module = moduleWith(idleRules);
    const drawn = scenarios({ base: { ...base, skip: clients.skip, strict: true }, module });
    expect(() => fc.assert(holding(drawn), { ...options, numRuns: 4 })).toThrow(GAP);
  });

  slow('judges only the runs of its own property', async () => {
    fc.check(holding(schedules(idle)), { seed: 1, numRuns: 20 });
    fc.assert(holding(schedules(right)), strictly);
    fc.assert(holding(schedules(right)), { seed: 1, numRuns: 20 });
    const chained = fc.nat().chain(() => schedules(idle));
    expect(() => fc.assert(holding(chained), strictly)).toThrow(GAP);
    const atOnce = [idle, right, idle, right].map((one) =>
      fc.assert(
        fc.asyncProperty(schedules(one), async (run) => run.holds()),
        strictly,
      ),
    );
    const outcomes = (await Promise.allSettled(atOnce)).map(({ status }) => status);
    expect(outcomes).toEqual(['rejected', 'fulfilled', 'rejected', 'fulfilled']);
  });

  test('names an invariant that the property asks for and no run can exercise', () => {
    const live = (more: object) => {
      const runs = schedules(raftWith({}, more), {
        strategy: 'random-walk',
        scope: { horizon: 2 },
      });
      return () => fc.assert(holding(runs, 'raft/liveness'), options);
    };
    expect(live({})).not.toThrow();
    expect(live({ duration: '1s', faults: [{ at: '500ms', crash: ['n1', 'n2'] }] })).toThrow(
      /^inconclusive.*raft\/liveness, which the property asks for/,
    );
  });
});

slow('a kept failure has the invariant that was asked for, and reaches every property', () => {
  const regressions = join(folder, 'kept');
  const once = { seed: 1, numRuns: 1, endOnFailure: true };
  const runs = schedules(votesTwice, { regressions });
  // The first value must pass by itself, so that only the kept failure can fail it later.
  while (fc.check(holding(schedules(votesTwice), SAFETY), once).failed) once.seed++;
  expect(fc.check(holding(runs, SAFETY), once).failed).toBe(false);
  fc.check(holding(runs, SAFETY), { seed: 1 });
  expect(readdirSync(regressions)).toEqual([expect.stringMatching(/^raft-election-safety/)]);
  const failed = [APPEND_ONLY, SAFETY, SAFETY].map(
    (id) => fc.check(holding(runs, id), once).failed,
  );
  expect(failed).toEqual([false, true, true]);
});

slow('a property repeats what a search finds with `takeover`', async () => {
  const leases = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    // The read probe would find the bug in an early run, but it needs clients that put.
    workload: { clients: 3, operations: { kind: 'register', cas: 1 } },
    options: { reads: 'lease' },
    mutants: ['lease-not-reset-on-restart'],
  });
  const target = { subject: leases, seed: '1', file: leases.file };
  const { portfolio, runSeedOf } = searchFor(target);
  const isWanted = (run: number) => strategyOf(portfolio, runSeedOf?.(run) ?? run) === takeover;
  const totals = await search(target, { runs: runsToFind(300), isWanted });
  expect(totals.found?.strategy).toBe('takeover');
  const verdict = searchVerdict(target, { totals, saved: null });
  const { seed, path } = summaryOf(target, { totals, saved: null, verdict }).fastCheck;
  const place = { seed, path: path ?? '', numRuns: 1, endOnFailure: true };
  const { counterexample } = fc.check(holding(schedules(leases)), place);
  expect(counterexample?.[0].violation).toEqual(totals.found?.violation);
});

test.each<[string, (options: object) => unknown]>([
  ['schedules', (options) => schedules(votesTwice, options)],
  ['scenarios', (options) => scenarios({ base, ...options })],
  ['`faults` of scenarios', (faults) => scenarios({ base, faults })],
  ['`clients` of scenarios', (clients) => scenarios({ base, clients })],
  ['plugin', plugin],
  ['reportingTo', (options) => reportingTo(folder, options)],
])('%s names an unknown option', (name, make) => {
  make({ colour: 1 });
  expect(warn.mock.calls).toEqual([[expect.stringContaining(`${name} has no option "colour"`)]]);
});

test('wrong values of options are refused together', () => {
  const options = { strategy: 'guessing', regressions: '' };
  expect(() => schedules(votesTwice, options)).toThrow(/strategy[^]*regressions/);
});
