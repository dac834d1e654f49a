/** The simulation behind `advise`, without the pauses in which the command shows progress. */
import type { Advice } from '../../sim/advisor/index.ts';
import {
  simulationSteps,
  type AdviceSimulation,
  type SimulationOptions,
} from '../../sim/frontends/advice/index.ts';

/** Runs the whole simulation. The same advice and options give the same result. */
export function simulateAdvice(advice: Advice, options: SimulationOptions): AdviceSimulation {
  const runs = simulationSteps(advice, options);
  let step = runs.next();
  while (step.done !== true) step = runs.next();
  return step.value;
}
