/** A saved `machine` keeps its run when Schism gains behaviours. */
import { expect, test } from 'vitest';
import { behaviourNames, drawMachine, type Scenario } from '../../sim/scenario/index.ts';
import { kernelBehaviours } from '../../sim/scenario/schema/machine.ts';

test('a mapping with all other behaviours gets none of the kernel (seed 1)', () => {
  const drawnWith = (machine: object) => {
    const plan = drawMachine({ machine } as Scenario, '1', true);
    return kernelBehaviours.filter((name) => plan[name]);
  };
  const others = behaviourNames.filter((name) => !kernelBehaviours.includes(name));
  expect(drawnWith(Object.fromEntries(others.map((name) => [name, false])))).toEqual([]);
  expect(drawnWith({ late_chunks: false })).toContain('folder_order');
});
