/** What the register promises with given options, and its check of progress. */
import { expect, test } from 'vitest';
import { quorumRegisterEntry as entry } from '../../protocols/quorum-register/entry.ts';
import { promisesOf, USUAL_FACTS } from '../../sim/scenario/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { searchFinds } from '../helpers/search-finds.ts';

const PROGRESS = 'quorum-register/progress';

test.each([
  [{}, 3, 'linearizable'],
  [{ read_quorum: 1, write_quorum: 3 }, 3, 'linearizable'],
  [{ read_quorum: 2, write_quorum: 2 }, 4, 'nothing'],
  [{ write_back: false }, 3, 'nothing'],
  [{ write_back: false, read_quorum: 3 }, 3, 'linearizable'],
  [{ timestamps: 'clock' }, 3, 'nothing'],
  [{ timestamps: 'clock' }, 1, 'linearizable'],
])('%j on %i nodes promises %s', (options, nodes, consistency) => {
  expect(promisesOf(entry, options, { ...USUAL_FACTS, nodes }).consistency).toBe(consistency);
});

test.each([
  [{}, [PROGRESS], []],
  [{ anti_entropy_ms: 50 }, ['quorum-register/liveness', PROGRESS], []],
  [{ anti_entropy_ms: 50, settle_ms: 60 }, [PROGRESS], []],
  [{ settle_ms: 60 }, [PROGRESS], ['settle_ms']],
  [{ resend_ms: 10, resends: 0 }, [], ['resend_ms']],
])('%j promises %j on request, and warns of %j', (options, ids, warned) => {
  const { invariants } = promisesOf(entry, options, USUAL_FACTS);
  expect(entry.unpromised?.map(({ id }) => id).filter((id) => invariants.includes(id))).toEqual(
    ids,
  );
  expect(entry.optionWarnings?.(options, USUAL_FACTS).map(({ option }) => option)).toEqual(warned);
});

const crashing = (nodes: string, more = '') => `
protocol: quorum-register
cluster_config: { nodes: 3 }
invariants: [${PROGRESS}]
workload: { clients: 2, limit: 10 }
retry: { avoid_ms: 5000 }
faults: [{ at: 1ms, crash: ${nodes} }]
duration: 30s
${more}`;

test('operations end while a minority is down, and none is due without a quorum', () => {
  const served = runText(crashing('n1'), '1');
  expect(served.violation).toBeNull();
  expect(served.unjudged).not.toContain(PROGRESS);
  const unserved = runText(crashing('[n1, n2]'), '1');
  expect(unserved.violation).toBeNull();
  expect(unserved.unjudged).toContain(PROGRESS);
});

test('an operation that is given up and retried is no progress', () => {
  const world = runText(crashing('n1', 'mutants: [abd-known-version-unanswered]'), '1');
  expect(world.violation?.message).toMatch(/waits for the quorum of a read/);
});

searchFinds({ 'abd-known-version-unanswered': 5 });
