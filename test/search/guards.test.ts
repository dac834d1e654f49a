/** The guards of the light world and the adversary, without which a search gives wrong verdicts. */
import { contentHash } from 'schism/engine';
import { describe, expect, test } from 'vitest';
import { signAs, timed, type Invariant, type Monitor } from '../../sim/engine/index.ts';
import type { AnyMessage, Signature } from '../../sim/engine/index.ts';
import { Forger, INVALID_TAG } from '../../sim/faults/index.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { triedLie } from '../../sim/search/adversary/forgery.ts';
import { Knowledge } from '../../sim/search/adversary/knowledge.ts';
import { Position } from '../../sim/search/adversary/position.ts';
import { strategies, explore, only, SearchContext, SHARED_SEED } from '../../sim/search/index.ts';
import { hasLightWorld, LightWorld, Origin } from '../../sim/search/light/index.ts';
import { notaries } from '../helpers/notary.ts';

function originOf(tested: Subject): Origin {
  const { makeWorld, scope } = searchOf(tested, { seed: '1' });
  return new Origin(new SearchContext(makeWorld, scope, SHARED_SEED).copy(0, timed), scope);
}

const raft = (more: object = {}): Subject =>
  subject({ protocol: 'raft', cluster_config: { nodes: 3 }, ...more });

describe.each(strategies.map((strategy) => [strategy.name, strategy] as const))(
  '%s',
  (_name, strategy) => {
    function foundWith(atStop: NonNullable<Monitor['atStop']>): string | undefined {
      const protocol = {
        name: 'idle',
        durable: [],
        start: () => ({}),
        onMessage: {},
        onTimer: {},
        onRequest() {},
        observe: () => ({ log: null }),
      };
      const monitor: Monitor = { afterEvent: () => null, atStop, fork: () => monitor };
      const late: Invariant = { id: 'idle/late', title: 'late', source: '', create: () => monitor };
      const scenario = { protocol: './idle.ts', cluster_config: { nodes: 3 } };
      const tested = subject(scenario, { protocol, invariants: [late] });
      const search = searchOf(tested, { seed: '1', portfolio: only(strategy) });
      return explore(search, { runs: 1 }).found?.violation.invariant;
    }

    test('asks `atStop` at the end of a run', () => {
      expect(foundWith(() => ({ message: 'wrong', facts: [] }))).toBe('idle/late');
      expect(foundWith(() => null)).toBeUndefined();
    });
  },
);

test('the fork of a light world spends its own budgets', () => {
  const parent = new LightWorld(originOf(raft({ bounds: { crashes: 1 } })));
  const fork = parent.fork();
  fork.crash(0);
  fork.crash(1);
  parent.crash(1);
  const downIn = ({ nodes }: LightWorld): boolean[] => nodes.map(({ state }) => state === null);
  expect(downIn(fork)).toEqual([true, false, false]);
  expect(downIn(parent)).toEqual([false, true, false]);
});

test('a light world, which delays any message, stands for no world with a fault model', () => {
  const { world, scope } = originOf(raft());
  expect(hasLightWorld(world, scope)).toBe(true);
  expect(hasLightWorld(world, { ...scope, faults: { crash: ['n1'] } })).toBe(false);
});

describe('a lie', () => {
  const lying = { network_assumptions: { byzantine: ['n4'] } };
  const origin = originOf(notaries(4, 'none', lying));
  const digest = contentHash(['vote', 'b']);
  const unsigned = (signer: string): Signature => ({ signer, tag: INVALID_TAG });
  const signed = (signer: string): Signature => signAs(origin.world, signer, digest);

  function told(message: AnyMessage, start = origin): AnyMessage | undefined {
    const position = Position.initial(new Knowledge(start.world), start);
    const forger = new Forger(start.world, 3, () => 0);
    forger.seen.add(message);
    const draft = { forger, to: 0, message, flaw: 'invalid', mayBeSilent: true } as const;
    return triedLie(position, draft)?.message;
  }

  test('gets the signature of its Byzantine sender', () => {
    const vote = { type: 'Vote', value: 'b', signature: unsigned('n4') };
    expect(told(vote)).toMatchObject({ signature: signed('n4') });
  });

  test('is of no use to a receiver that verifies a signature which it lacks', () => {
    expect(told({ type: 'Vote', value: 'b', signature: null } as AnyMessage)).toBeUndefined();
  });

  test('names that sender in place of a correct node whose signature it lacks', () => {
    const careless = originOf(notaries(4, 'one valid vote', lying));
    const certificate = { type: 'Decided', value: 'b', votes: ['n1', 'n2', 'n3'].map(unsigned) };
    const votes = [signed('n4'), unsigned('n2'), unsigned('n3')];
    expect(told(certificate, careless)).toMatchObject({ votes });
  });

  test.each([
    ['gets', unsigned],
    ['keeps', signed],
  ])('%s no signature that a correct node has never sent', (_, signatureOf) => {
    const certificate = { type: 'Decided', value: 'b', votes: ['n2', 'n3', 'n4'].map(signatureOf) };
    expect(told(certificate)).toBeUndefined();
  });
});
