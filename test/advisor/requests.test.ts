/** Checks the advice for every combination of requirements, and simulates a random sample. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { advise, type Advice } from '../../sim/advisor/index.ts';
import { verdictOf } from '../../sim/frontends/advice/index.ts';
import { scaleDown } from '../../sim/frontends/advice/simulation/scale-down.ts';
import { defaultSetup } from '../../sim/advisor/setups.ts';
import { consistencyOf } from '../../sim/frontends/advice/simulation/summary.ts';
import { amount } from '../helpers/amount.ts';
import { requests } from '../helpers/requests.ts';
import { slow } from '../helpers/slow.ts';
import { simulateAdvice } from '../helpers/advice.ts';

/** Applies `problemOf` to the advice for every request, and returns the problems. */
function wrong(problemOf: (advice: Advice) => string | null): string[] {
  return requests.flatMap((request) => {
    const advice = advise(request);
    const problem = problemOf(advice);
    return problem === null ? [] : [`${JSON.stringify(request)}: ${advice.protocol}: ${problem}`];
  });
}

test('a quorum is still available after f failures', () => {
  const found = wrong(({ participants, configuration: { quorum_size: quorum } }) => {
    const left = participants.group - participants.failures;
    return quorum <= left
      ? null
      : `${quorum} of ${participants.group}, of which ${left} may be left`;
  });
  expect(found.slice(0, 5)).toEqual([]);
});

const votes = ['raft', 'quorum-register', 'pbft'];
const waits = ['replicated-directory', 'two-phase-commit', 'consistent-hashing'];

test("quorums intersect in a correct node, and a key's quorum is f+1", () => {
  const found = wrong(({ protocol, participants, configuration: { quorum_size: quorum } }) => {
    const { group, failures, byzantine } = participants;
    const shared = 2 * quorum - group;
    const byzantineCount = byzantine ? failures : 0;
    if (votes.includes(protocol) && shared <= byzantineCount) return `${shared} shared`;
    return waits.includes(protocol) && quorum !== failures + 1 ? `${quorum} copies` : null;
  });
  expect(found.slice(0, 5)).toEqual([]);
});

test('the guarantee is at least as strong as the requirement', () => {
  const levels = ['eventual', 'causal', 'sequential', 'linearizable'];
  const found = wrong((advice) => {
    const { promised } = consistencyOf([], defaultSetup(advice));
    const asked = advice.situation.consistency;
    if (asked === 'eventual' || promised === 'strong-snapshot-isolation') return null;
    return levels.indexOf(promised) >= levels.indexOf(asked) ? null : `${promised} for ${asked}`;
  });
  expect(found.slice(0, 5)).toEqual([]);
});

test('with several regions, the loss of one is a failure scenario', () => {
  const found = wrong(({ participants, failures }) => {
    const told = failures.filter(({ scenario }) => scenario.startsWith('the region eu is lost'));
    return told.length === (participants.regions.length > 1 ? 1 : 0)
      ? null
      : `${told.length} regions`;
  });
  expect(found.slice(0, 5)).toEqual([]);
});

test('the simulation uses exactly the printed configuration', () => {
  const found = wrong((advice) => {
    const { isExact, advice: simulated } = scaleDown(advice);
    const numbers = JSON.stringify(simulated.configuration);
    return isExact && numbers === JSON.stringify(advice.configuration) ? null : numbers;
  });
  expect(found.slice(0, 5)).toEqual([]);
});

slow('every number in a failure scenario follows from the configuration', () => {
  const found = wrong(({ situation, participants, configuration, failures }) => {
    const { quorum_size: quorum, timeout_ms: timeout, heartbeat_ms: heartbeat } = configuration;
    const { nodes, group, failures: f } = participants;
    const lost = Math.ceil(nodes / Math.max(1, participants.regions.length));
    const ofAGroup = Math.ceil(group / Math.max(1, participants.regions.length));
    const majority = Math.floor(nodes / 2) + 1;
    const counts = [situation.nodes, nodes, group, quorum, f, lost, ofAGroup, majority];
    const known = [...counts, nodes - lost, nodes - quorum + 1, quorum - 1, f + 1];
    const times = [timeout, 2 * timeout, heartbeat];
    const texts = failures.flatMap(({ scenario, behavior, recovery }) => [
      scenario,
      behavior,
      recovery,
    ]);
    // Ignore formulas such as 2f+1.
    const numbers = texts.flatMap((text) => text.match(/(?<![\w+])\d+(?!\w)/g) ?? []);
    const strange = numbers.filter((number) => ![...known, ...times].includes(Number(number)));
    return strange.length === 0 ? null : strange.join(', ');
  });
  expect(found.slice(0, 5)).toEqual([]);
});

slow('a sample of small clusters passes the simulation (seed 1)', () => {
  const small = requests.filter(({ cluster_config: cluster }) => (cluster?.nodes ?? 0) <= 5);
  const drawn = fc.sample(fc.constantFrom(...small), { seed: 1, numRuns: amount(2, 5) });
  const failed = drawn.flatMap((request) => {
    const simulation = simulateAdvice(advise(request), { seed: '1', runs: 1 });
    const verdict = verdictOf(simulation);
    return verdict === 'passed' ? [] : [`${JSON.stringify(request)}: ${verdict}`];
  });
  expect(failed).toEqual([]);
});
