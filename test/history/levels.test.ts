/** The isolation levels below snapshot isolation: their axioms, their order and their names. */
import { expect, test } from 'vitest';
import { check } from '../../invariants/history/check.ts';
import { levelNamed } from '../../invariants/history/transactions/level-names.ts';
import { isWeaker, levels } from '../../invariants/history/transactions/levels.ts';
import type { History } from '../../sim/history/index.ts';
import { property, range } from '../models/property.ts';
import { randomHistory } from './random.ts';
import { transactionShape } from './shapes.ts';

const INITIAL = -1;

interface Transaction {
  /** It writes its own number to these keys, after all its reads. */
  readonly writes: readonly string[];
  readonly reads: readonly { readonly key: string; readonly from: number }[];
}

function ordersOf(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first, i) =>
    ordersOf(items.toSpliced(i, 1)).map((rest) => [first, ...rest]),
  );
}

/** By level: the reads of a transaction whose writers the read at `place` must not miss. */
const visible = {
  'read-committed': () => [],
  'monotonic-atomic-view': (reads: Transaction['reads'], place: number) => reads.slice(0, place),
  'read-atomic': (reads: Transaction['reads']) => reads,
};

/** Whether some order of commits satisfies the axiom (Biswas and Enea, OOPSLA 2019). */
function hasCommitOrder(all: readonly Transaction[], level: keyof typeof visible): boolean {
  return ordersOf([...all.keys()]).some((order) =>
    all.every(({ reads }, reader) =>
      reads.every(({ key, from }, place) => {
        const writers = visible[level](reads, place).filter((seen) =>
          all[seen.from]?.writes.includes(key),
        );
        const isNoLater = (seen: { from: number }) =>
          order.indexOf(seen.from) <= order.indexOf(from);
        return order.indexOf(from) < order.indexOf(reader) && writers.every(isNoLater);
      }),
    ),
  );
}

const reaches = ['0', '1', '2', '3'].map((count) => `${count} levels hold`);

property(
  'the weak levels of registers agree with their axioms',
  { runs: 300, reaches },
  (trial) => {
    const writes = range(1, trial.between(2, 4)).map(() =>
      ['x', 'y'].filter(() => !trial.oneIn(3)),
    );
    const all = writes.map((own, reader): Transaction => {
      const reads = range(1, trial.pick([0, 0, 2, 3])).map(() => {
        const key = trial.pick(['x', 'y']);
        const others = [...writes.keys()].filter((i) => i !== reader && writes[i]?.includes(key));
        return { key, from: trial.pick([INITIAL, ...others]) };
      });
      return { writes: own, reads };
    });
    const history = all.map(({ reads, writes: keys }, number) => {
      const written = keys.map((key) => ['w', key, number]);
      const output = [
        ...reads.map(({ key, from }) => ['r', key, from === INITIAL ? null : from]),
        ...written,
      ];
      const input = { type: 'txn', ops: [...reads.map(({ key }) => ['r', key, null]), ...written] };
      return {
        client: `c${number}`,
        input,
        output,
        outcome: 'ok',
        invokedAt: 5,
        completedAt: 6,
      } as const;
    });
    const names = Object.keys(visible) as (keyof typeof visible)[];
    const holding = names.filter((level) => hasCommitOrder(all, level));
    const verdicts = names.map(
      (consistency) => check(history, 'rw-register', { consistency }).verdict,
    );
    expect(verdicts).toEqual(names.map((level) => (holding.includes(level) ? 'valid' : 'invalid')));
    trial.reach(`${holding.length} levels hold`);
  },
);

/** In each chain, a level implies the next. */
const chains = [
  'strict-serializable strong-session-serializable serializable',
  'serializable update-serializable consistent-view',
  'strict-serializable strong-snapshot-isolation strong-read-committed strong-read-uncommitted',
  'strong-snapshot-isolation strong-session-snapshot-isolation strong-session-read-committed',
  'strong-read-uncommitted strong-session-read-uncommitted read-uncommitted',
  'serializable snapshot-isolation forward-consistent-view consistent-view cursor-stability',
  'snapshot-isolation monotonic-snapshot-read monotonic-view read-committed read-uncommitted',
  'snapshot-isolation parallel-snapshot-isolation causal-cerone read-atomic',
  'snapshot-isolation prefix read-atomic monotonic-atomic-view read-committed',
].map((chain) => chain.split(' '));

test.each([
  ['list-append', 'append'],
  ['rw-register', 'w'],
] as const)('no %s history keeps a level and breaks a weaker one (seeds 1 to 60)', (model, f) => {
  const broken = new Set<string>();
  for (const seed of range(1, 60)) {
    const history: History = randomHistory(seed, transactionShape(seed, f, 5));
    for (const chain of chains) {
      const verdictOf = (consistency: string) =>
        check(history, model, { consistency, counterexample: false }).verdict;
      const verdicts = chain.map(verdictOf);
      expect(verdicts.join(' '), `seed ${seed}: ${chain.join(' ')}`).not.toMatch(
        /\bvalid .*invalid/,
      );
      for (const level of chain.filter((_, i) => verdicts[i] === 'invalid')) broken.add(level);
    }
  }
  expect(
    chains.flat().filter((level) => !broken.has(level) && !level.includes('uncommitted')),
  ).toEqual([]);
});

test('a level is weaker than another if that forbids all its cycles and anomalies', () => {
  const weakerThan = (name: string) =>
    levels
      .filter((weaker) => levels.some((one) => one.name === name && isWeaker(weaker, one)))
      .map((level) => level.name);
  expect(weakerThan('read-uncommitted')).toEqual([]);
  expect(weakerThan('snapshot-isolation')).toEqual(['read-uncommitted', 'read-committed']);
  expect(weakerThan('strong-read-uncommitted')).toEqual([
    'read-uncommitted',
    'strong-session-read-uncommitted',
  ]);
  expect(weakerThan('strict-serializable')).toHaveLength(levels.length - 1);
});

test.each([
  ['read-uncommitted', 'PL-1'],
  ['read-committed', 'PL-2 :read-committed'],
  ['cursor-stability', 'PL-CS'],
  ['monotonic-view', 'PL-2L'],
  ['monotonic-snapshot-read', 'PL-MSR'],
  ['consistent-view', 'PL-2+'],
  ['forward-consistent-view', 'PL-FCV'],
  ['snapshot-isolation', 'PL-SI :PL-SI'],
  ['update-serializable', 'PL-3U'],
  ['serializable', 'PL-3 PL-2.99 conflict-serializable repeatable-read'],
  ['strict-serializable', 'PL-SS strong-serializable'],
  ['strong-session-read-uncommitted', 'strong-session-PL-1'],
  ['strong-session-read-committed', 'strong-session-PL-2'],
  ['strong-read-uncommitted', 'strong-PL-1'],
  ['strong-read-committed', 'strong-PL-2'],
])('%s is also called %s', (level, aliases) => {
  expect(new Set(aliases.split(' ').map(levelNamed))).toEqual(new Set([level]));
});

test.each(['read-committed', 'read-atomic', 'snapshot-isolation'])(
  '%s has no verdict on a value written twice',
  (consistency) => {
    const history = [[['w', 'x', 1]], [['w', 'x', 1]], [['r', 'x', 1]]].map((ops, i) => ({
      client: `c${i}`,
      input: { type: 'txn', ops },
      output: ops,
      outcome: 'ok' as const,
      invokedAt: 1,
      completedAt: 2,
    }));
    const exhausted = 'a value is written twice to one key';
    expect(check(history, 'rw-register', { consistency })).toMatchObject({
      verdict: 'unknown',
      exhausted,
    });
  },
);
