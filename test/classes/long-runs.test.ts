/** The time limit is for one event, however long its run is. */
import { expect, onTestFinished, vi } from 'vitest';
import { Inputs } from '../../sim/classes/inputs.ts';
import { timeLimits } from '../../sim/support/io/index.ts';
import { SearchContext } from '../../sim/search/index.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';
import { sequencer } from './sequencer.ts';

const { search } = classProject();

function limitTo(patience: number): void {
  const before = { ...timeLimits };
  onTestFinished(() => void Object.assign(timeLimits, before));
  Object.assign(timeLimits, { slice: 100, patience, profile: 300 });
}

slow('a run that outlasts the limit has the same result, also if its strategy learns', async () => {
  const flags = ['-n4', '--strategy', 'turns', '--json'];
  const quick = await search(sequencer, {}, flags);
  const supervised = Reflect.get(SearchContext.prototype, 'supervised');
  const runs = vi.spyOn(SearchContext.prototype, 'supervised');
  runs.mockImplementation(function (this: SearchContext, ...given) {
    // The first two runs keep the usual limit, so that a slow host does not give them up.
    if (runs.mock.calls.length === 3) limitTo(1000);
    return supervised.apply(this, given);
  });
  const take = Reflect.get(Inputs.prototype, 'take');
  let delays = 40;
  vi.spyOn(Inputs.prototype, 'take').mockImplementation(function (this: Inputs, ...given) {
    const isSlow = runs.mock.calls.length >= 3 && delays-- > 0;
    if (isSlow) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60);
    return take.apply(this, given);
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const { code, text } = await search(sequencer, {}, flags);
  expect(delays).toBeLessThan(0);
  expect(code, text).toBe(0);
  expect(text).toContain(/"events": ?\d+,/.exec(quick.text)?.[0]);
});

slow('an infinite loop in a run of a search is named with its line', async () => {
  limitTo(1000);
  const source = moduleWith('function spin() { for (;;) Math.random(); }', 'submit: spin');
  const { code, text } = await search(source);
  expect(text).toMatch(/\.js:3: n\d does not return from the command/);
  expect(code).toBe(3);
});
