/** Every check of progress, against stalls and against a right protocol. All use seed 1. */
import { describe, expect, test } from 'vitest';
import { isEventual } from '../../sim/engine/index.ts';
import * as memberChecks from '../../sim/progress/members/checks.ts';
import { invariants } from '../../sim/load/registry/index.ts';
import { runsToFind } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';
import type { Flaw } from './broken.ts';
import { subjectFor, toldByRun, toldBySearch } from './play.ts';
import { ROWS } from './rows.ts';

const LOSS = { network_assumptions: { loss: 0.2 } };
/** No protocol with timeouts need make progress while this lasts. */
const LASTING_DELAY = { delay: { median: '5s' } };
const RUNS = 12;
/** Most stalls show in the first run, and the rarest in one of 25. */
const RUNS_TO_STALL = runsToFind(25);

test('every check of progress has a row', () => {
  const builtIn = invariants().filter(({ invariant }) => isEventual(invariant));
  const ofClasses = Object.values(memberChecks).filter((one) => typeof one === 'string');
  const ids = [...builtIn.map(({ invariant }) => invariant.id), ...ofClasses];
  expect(ids.filter((id) => !(id in ROWS))).toEqual([]);
});

describe.each(Object.entries(ROWS))('%s', (name, row) => {
  const [id = ''] = name.split(' ');
  const { before = [], commands = [], excuse = LASTING_DELAY } = row;
  const violation = `violates ${id}`;
  const scheduling = (steps: unknown[]) => (steps.length === 0 ? {} : { schedule: steps });

  async function run(flaw: Flaw, keys: object = {}, faults: object[] = []): Promise<string> {
    const schedule = scheduling([...before, ...faults, ...commands]);
    return toldByRun(
      id,
      await subjectFor(id, row, flaw, { duration: '300s', ...schedule, ...keys }),
    );
  }

  async function search(flaw: Flaw, keys: object = {}, runs = RUNS): Promise<string> {
    return toldBySearch(id, await subjectFor(id, row, flaw, keys), runs);
  }

  test('a silent stall fails a run', async () => {
    expect(await run('silent')).toBe(violation);
  });

  slow('a silent stall fails a search', async () => {
    expect(await search('silent', {}, RUNS_TO_STALL)).toBe(violation);
  });

  slow('a flooding stall fails, or its limit is told', async () => {
    const limited = { max_events: 2000, schedule: undefined, ...scheduling([...before]) };
    expect(await run('flooding', limited)).toBe('undecided at max_events');
    if (row.needsLag === true) return;
    expect([violation, 'progress-check-cut']).toContain(await search('flooding', {}, 2));
  });

  slow('a stall under loss fails', async () => {
    expect(await run('silent', LOSS)).toBe(violation);
    expect(await search('silent', LOSS, RUNS_TO_STALL)).toBe(violation);
  });

  slow('an excused stall is told', async () => {
    // A rule may say what nodes do while they make no progress, so a schedule does not excuse it.
    const told = id.startsWith('eventually/') ? violation : 'stall-excused';
    expect(await run('silent', {}, [excuse])).toBe(told);
  });

  slow('without a quorum, the right protocol neither fails nor passes', async () => {
    const faults = [{ at: '3ms', crash: ['n1', 'n2', 'n3'] }];
    const told = await run('none', { faults, duration: '60s' });
    expect(['stall-excused', 'undecided']).toContain(told);
  });

  slow('the right protocol passes without a warning, also under loss', async () => {
    const told = [run('none'), run('none', LOSS), search('none'), search('none', LOSS)];
    expect(await Promise.all(told)).toEqual(['passes', 'passes', 'passes', 'passes']);
  });

  slow('the right protocol is not blamed for the excusing fault', async () => {
    const told = await run('none', { duration: '60s' }, [excuse]);
    expect(['passes', 'stall-excused', 'undecided']).toContain(told);
  });
});
