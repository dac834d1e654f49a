/** Searches worlds that you make, and removes the events that a violation does not need. */
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { timed, World } from 'schism/engine';
import { subject } from 'schism/property';
import { defaultPortfolio, explore, scopeFor } from 'schism/search';
import { shrink, variantOf } from 'schism/shrink';

const raft = subject({ protocol: 'raft', cluster_config: { nodes: 4 }, mutants: ['quorum-half'] });
const { found } = explore(
  {
    makeWorld: (seed, strategy) => new World(raft.prepare(seed).world, strategy),
    scope: scopeFor(4, false),
    portfolio: defaultPortfolio,
    seed: '1',
  },
  { runs: 5000 },
);
assert.ok(found);

const config = () => raft.prepare(found.worldSeed).world;
const variant = variantOf(config());
const shrunk = shrink({
  ...found,
  variant,
  // Null declines a smaller cluster: only events are removed.
  makeWorld: (wanted, observer) =>
    isDeepStrictEqual(wanted, variant) ? new World(config(), timed, observer) : null,
});
assert.ok(shrunk && shrunk.steps.length < found.steps.length);
