/** The invariants of Raft and Multi-Paxos judge only correct nodes. */
import { describe, expect, test } from 'vitest';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

describe.each(['raft', 'multi-paxos'])('%s', (protocol) => {
  const violationWith = (faults: object[], seed: string) => {
    const scenario = {
      protocol,
      cluster_config: { nodes: 4 },
      network_assumptions: { byzantine: ['n1'] },
      workload: { clients: 3 },
      schedule: ['expire n1 election'],
      duration: '1s',
      faults,
    };
    return runText(JSON.stringify(scenario), seed).violation;
  };

  test('is not broken by the state of a Byzantine node that sends nothing (seed 1)', () => {
    const faults = [
      { at: '300ms', byzantine: 'n1', behaviours: ['silent'], probability: 1 },
      { at: '400ms', twin: 'n1' },
      { at: '600ms', amnesia: 'n1' },
      { at: '800ms', twin: 'n1' },
    ];
    expect(violationWith(faults, '1')).toBeNull();
  });

  slow(
    'fails for an equivocating leader by two correct nodes that disagree (seeds 1 to 10)',
    () => {
      const faults = [{ at: '100ms', byzantine: 'n1', behaviours: ['equivocate'] }];
      const witnesses = Array.from({ length: 10 }, (_, i) => violationWith(faults, String(i + 1)))
        .filter((violation) => violation?.invariant.startsWith(`${protocol}/`))
        .map((violation) => violation?.facts.map(({ node }) => node) ?? []);
      expect(witnesses.some((nodes) => new Set(nodes).size === 2)).toBe(true);
      expect(witnesses.flat()).not.toContain('n1');
    },
  );
});
