/** The search catches a replica at the step at which it accepts what the paper forbids. */
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { pbftEntry } from '../../protocols/pbft/entry.ts';
import { paperRules, pbft, type PbftRules } from '../../protocols/pbft/api.ts';
import { isVoteSigned } from '../../protocols/pbft/signatures.ts';
import { erase } from '../../sim/engine/index.ts';
import { describe, find } from '../../sim/pipeline/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { amount } from '../helpers/amount.ts';

function subjectWith(rules: Partial<PbftRules>, more: string) {
  const entry = { ...pbftEntry, create: () => erase(pbft({ ...paperRules, ...rules })) };
  const protocols = new Map(catalogue.protocols).set('pbft', entry);
  const text = `name: a\nprotocol: pbft\ncluster_config: { nodes: 4 }
options: { checkpoint_interval: 1 }\nworkload: { clients: 2, operations: register }\n${more}`;
  return subjectOf(text, 'a.yaml', { ...catalogue, protocols });
}

const bugs: Readonly<Record<string, readonly [invariant: string, rules: Partial<PbftRules>]>> = {
  'takes pre-prepares during a view change': ['pre-prepare-valid', { isListening: () => true }],
  'counts a vote twice': ['votes-valid', { addVote: (votes, vote) => [...votes, vote] }],
  'commits with 2f commits': ['quorums-complete', { commitQuorum: () => 2 }],
  'believes f + 1 checkpoint messages': ['checkpoint-proven', { checkpointQuorum: () => 2 }],
  'checks no VIEW-CHANGE': ['view-change-valid', { checksViewChange: () => false }],
  'follows one replica to any view': [
    'views-ascend',
    { viewToJoin: (_view, _faults, [first]) => first?.view ?? null },
  ],
  // Only a message that is built from signed parts of others shows these.
  "takes another's Prepare for its Commit": [
    'votes-valid',
    {
      isVoteAuthentic: (vote, effects) =>
        isVoteSigned(vote, effects) || isVoteSigned({ ...vote, type: 'Prepare' }, effects),
    },
  ],
  'counts one VIEW-CHANGE three times': [
    'new-view-justified',
    {
      checksNewView: ({ viewChanges }) =>
        viewChanges.length < 3 ||
        viewChanges.some((one) => !isDeepStrictEqual(one, viewChanges[0])),
    },
  ],
};

test.for(Object.entries(bugs))('a replica that %s', async ([, [id, rules]]) => {
  const more = `network_assumptions: { byzantine: [n2] }\ninvariants: [pbft/${id}]
expect: violates`;
  const { totals } = await find(
    { subject: subjectWith(rules, more), seed: '1' },
    { runs: 20_000, shrink: { budget: 0 } },
  );
  expect(totals.found?.violation.invariant).toBe(`pbft/${id}`);
});

test('a scenario about a known bug has early warnings only if it lists them', () => {
  const ids = (more: string) =>
    subjectWith({}, more)
      .prepare('1')
      .world.invariants.map(({ id }) => id);
  expect(ids('')).toContain('pbft/votes-valid');
  expect(ids('mutants: [pbft-quorum-2f]')).not.toContain('pbft/votes-valid');
  expect(ids('expect: { pbft/agreement: violates }')).not.toContain('pbft/votes-valid');
  expect(ids('expect: { pbft/votes-valid: violates }')).toContain('pbft/votes-valid');
});

test.for(amount(['true'], ['true', '[n1]']))(
  'progress is owed while byzantine: %s keeps misbehaving',
  async (who) => {
    const search = async (rules: Partial<PbftRules>, runs: number) => {
      const subject = subjectWith(rules, `network_assumptions: { byzantine: ${who} }`);
      const target = { subject, seed: '1', strategy: 'byzantine-progress' };
      const { shortest } = await find(target, { runs, shrink: { budget: 0 } });
      return shortest && describe(shortest, subject).kept?.trace.footer?.violation?.invariant;
    };
    expect(await search({}, 12)).toBe(null);
    expect(await search({ watchesPrimary: () => false }, 200)).toBe('pbft/liveness');
  },
);
