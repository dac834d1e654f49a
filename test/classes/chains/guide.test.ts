/** The chains are connected as docs/your-paxos-or-pbft.md shows, and pass its test. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { schedules } from '../../../sim/frontends/property/index.ts';
import { slow } from '../../helpers/slow.ts';
import { CHAINS, clusterOf } from './cluster.ts';

test("each snippet of the guide's section is a part of a `createNode`", () => {
  const [, section = ''] = readFileSync('docs/your-paxos-or-pbft.md', 'utf8').split(
    '## Tendermint and',
  );
  const unindented = (text: string): string => text.replaceAll(/^ +/gm, '');
  const snippets = Array.from(section.matchAll(/```ts\n(.*?)```/gs), ([, code = '']) => code);
  const sourceOf = (chain: string): string =>
    unindented(readFileSync(join(import.meta.dirname, `${chain}-node.ts`), 'utf8'));
  const homes = snippets.map((code) =>
    CHAINS.find((one) => sourceOf(one).includes(unindented(code))),
  );
  expect(homes).toEqual(['tendermint', 'tendermint', 'hotstuff']);
});

// test/outside/guide/chains.outside.ts tries 1,000 values.
slow.each(CHAINS.flatMap((chain) => [[chain, false] as const, [chain, true] as const]))(
  '%s passes, with lies: %s',
  (chain, byzantine) => {
    const property = fc.property(schedules(clusterOf(chain, byzantine)), (run) => run.holds());
    const { counterexample, numRuns } = fc.check(property, {
      seed: 1,
      numRuns: 10,
      endOnFailure: true,
    });
    expect(counterexample?.[0].violation).toBeUndefined();
    expect(numRuns).toBe(10);
  },
);
