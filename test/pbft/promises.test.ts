/** What PBFT promises with given options, and of which options it warns. */
import { expect, test } from 'vitest';
import { pbftEntry } from '../../protocols/pbft/entry.ts';
import { LIVE, ONCE, SERVED } from '../../protocols/pbft/mutants/mutant.ts';
import { promisesOf } from '../../sim/scenario/index.ts';
import { USUAL_FACTS } from '../../sim/scenario/prepare/facts.ts';

const factsWith = (facts: object) => ({ ...USUAL_FACTS, nodes: 4, ...facts });
const all = [...pbftEntry.invariants.map(({ id }) => id), SERVED];

test.each([
  [{}, {}, []],
  [{}, { nodes: 1, latencyMs: 1 }, []],
  [{}, { nodes: 7, latencyMs: 100, byzantine: true }, []],
  [{ read_only: true, tentative: true }, { byzantine: true }, []],
  [{ authenticators: true }, {}, []],
  [{ authenticators: true }, { byzantine: true }, [LIVE]],
  [{ view_change_ms: 1 }, { latencyMs: 1 }, []],
  [{ view_change_ms: 30 }, {}, [LIVE, SERVED]],
  [{ view_change_ms: 0.001 }, { latencyMs: 1 }, [LIVE, SERVED]],
  [{ status_ms: 5000 }, {}, [LIVE, SERVED]],
  [{ fetch_ms: 5000 }, {}, [LIVE, SERVED]],
  [{}, { deduplicate: false }, [ONCE, LIVE, SERVED]],
])('%j in the cluster %j promises all but %j', (options, facts, missing) => {
  const { invariants, consistency } = promisesOf(pbftEntry, options, factsWith(facts));
  expect(all.filter((id) => !invariants.includes(id))).toEqual(missing);
  // Without sessions, a retried request takes effect twice.
  expect(consistency).toBe('deduplicate' in facts ? 'nothing' : 'linearizable');
});

test.each([
  [{}, []],
  [{ view_change_ms: 60 }, []],
  [{ window: 1, checkpoint_interval: 1 }, []],
  [{ view_change_ms: 40 }, ['view_change_ms']],
  [{ status_ms: 300, fetch_ms: 1 }, ['status_ms', 'fetch_ms']],
  [{ max_in_progress: 33 }, ['max_in_progress']],
])('%j has warnings about %j', (options, expected) => {
  const warnings = pbftEntry.optionWarnings?.(options, factsWith({}));
  expect(warnings?.map(({ option }) => option)).toEqual(expected);
});
