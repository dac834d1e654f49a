/**
 * Attacks end in harm, use no key of a correct node, and are reported with their first wrong step.
 */
import { expect } from 'vitest';
import { paperRules, pbft, type PbftRules } from '../../protocols/pbft/api.ts';
import { EventKind, type Signature, type World } from '../../sim/engine/index.ts';
import { isSignature } from '../../sim/faults/byzantine/structure.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';
import { describe, find, searchOf } from '../../sim/pipeline/index.ts';
import { causeText } from '../../sim/report/index.ts';
import { attack, SearchContext } from '../../sim/search/index.ts';
import { plainStyle } from '../../sim/support/io/index.ts';
import * as ledger from '../bench/held-out/ledger.ts';
import { slow } from '../helpers/slow.ts';

const four = { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: ['n2'] } };

function pbftWith(rules: Partial<PbftRules>, more: object = {}): Subject {
  const protocol = pbft({ ...paperRules, ...rules });
  return subject({ protocol: './pbft.ts', ...four, ...more }, { protocol });
}

function violationsIn(target: Subject, runs: number, watch?: (world: World) => void): string[] {
  const { makeWorld, scope, seed } = searchOf(target, { seed: '1' });
  const player = attack.begin(new SearchContext(makeWorld, scope, seed));
  const all = Array.from({ length: runs }, (_, run) => player.run(run, watch).violation);
  return all.flatMap((violation) => violation?.invariant ?? []);
}

function signaturesIn(value: unknown): Signature[] {
  if (isSignature(value)) return [value];
  return typeof value === 'object' ? Object.values(value ?? {}).flatMap(signaturesIn) : [];
}

async function reportOf(
  target: Subject,
  isOutOfTime?: () => boolean,
  strategy = 'portfolio',
): Promise<string> {
  const options = { runs: 1024, followsThrough: true, shrink: { budget: 1 } };
  const { shortest } = await find(
    { subject: target, seed: '1', strategy },
    { ...options, ...(isOutOfTime && { isOutOfTime }) },
  );
  return shortest === null ? '' : causeText(describe(shortest, target), plainStyle());
}

slow.each([
  ['PBFT', () => pbftWith({})],
  ["a user's protocol", () => subject({ protocol: './ledger.ts', ...four }, ledger)],
])('%s withstands lies, whose foreign signatures were all sent before', (_name, make) => {
  let reused = 0;
  const unknown: Signature[] = [];
  const watch = (world: World): void => {
    // An impersonation carries the tag 0, which does not verify.
    const sent = new Set([0]);
    world.observer = {
      afterEvent() {},
      onSend: ({ payload }) => signaturesIn(payload).forEach(({ tag }) => sent.add(tag)),
      beforeEvent({ kind, payload }) {
        if (kind !== EventKind.fault) return;
        const foreign = signaturesIn(payload).filter(({ signer }) => signer !== 'n2');
        reused += foreign.length;
        unknown.push(...foreign.filter(({ tag }) => !sent.has(tag)));
      },
    };
  };
  expect(violationsIn(make(), 40, watch)).toEqual([]);
  expect(unknown).toEqual([]);
  expect(reused).toBeGreaterThan(10);
});

const takesShortProof: Partial<PbftRules> = {
  checksNewView: ({ viewChanges }) => viewChanges.length !== 2,
};

slow('a NEW-VIEW that lacks a member ends in disagreement in over one run of 50', () => {
  const target = pbftWith(takesShortProof, { invariants: ['pbft/agreement'], expect: 'violates' });
  expect(violationsIn(target, 100).filter((id) => id === 'pbft/agreement').length).toBeGreaterThan(
    2,
  );
});

slow('a report has the harm and the first wrong step', async () => {
  const report = await reportOf(pbftWith(takesShortProof), undefined, 'attack');
  expect(report).toContain('✗ pbft/agreement: ');
  expect(report).toMatch(/[Ff]irst wrong step \(pbft\/new-view-just/);
});

slow('a safe variant is told that it has only a warning, and how to skip it', async () => {
  // Skipping views may cost progress, but never safety.
  const eager = pbftWith(
    { viewToJoin: (_view, _faults, [first]) => (first === undefined ? null : first.view + 2) },
    { network_assumptions: {}, skip: ['pbft/liveness', 'pbft/every-client-served'] },
  );
  let polls = 0;
  const report = await reportOf(eager, () => polls++ > 30);
  expect(report).toMatch(/^✗ pbft\/views-ascend: [^]*This is an early warning/);
  expect(report).toMatch(/No harm was found in \d+ further runs/);
  expect(report).toContain("skip: ['pbft/views-ascend']");
});

slow.each([
  ['raft', /^✗ raft\/(?:\S+-safety|leader-(?:append-only|completeness)|log-matching): /],
  ['multi-paxos', /^✗ multi-paxos\/(?:agreement|validity|log-prefix): /],
])('lies break a safety property of %s', async (protocol, violated) => {
  const lying = { ...four, protocol, network_assumptions: { byzantine: true } };
  const report = await reportOf(subject(lying));
  expect(report).toMatch(violated);
  expect(report).toContain(`${protocol} does not promise to tolerate Byzantine nodes`);
});
