/** Lies find the flaws of a chain that signs only digests, and do not accuse the right one. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { cli } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { classProject } from '../project.ts';

const { search } = classProject();
const SOURCE = readFileSync('test/corpus/small/digest-chain.mjs', 'utf8');

function attack(options: object, seed: number, runs: number): ReturnType<typeof search> {
  const scenario = {
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    bounds: { restarts: 0 },
    options,
    seed,
  };
  return search(SOURCE, scenario, [`-n${runs}`, '--strategy', 'attack', '--shrink-attempts', '1']);
}

slow.each([
  [{ flaw: 'later-body' }, 1, 'consensus/agreement'],
  [{ flaw: 'first-version' }, 1, 'liveness/decides-after-lies'],
  [{ flaw: 'any-votes', sendsDigest: false }, 1, 'consensus/locks'],
])('with %j, seed %i violates %s, and that replays', async (options, seed, invariant) => {
  const { text, trace } = await attack(options, seed, 400);
  expect(text).toContain(`✗ ${invariant}`);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

slow.each([true, false])(
  'the right chain passes, with a digest in proposals: %s',
  async (sendsDigest) => {
    const { code, text } = await attack({ sendsDigest }, 1, 30);
    expect(code, text).toBe(0);
  },
);
