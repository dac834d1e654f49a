/** The simulations behind `advise` and `doctor`, and their reports. */
export { findings, type Diagnosis } from './doctor/examine.ts';
export type { Finding } from './doctor/finding.ts';
export { ImpossibleStep } from './doctor/variant-runner.ts';
export { reportPage, reportSvg } from './report/page.ts';
export {
  mutantProblems,
  simulationSteps,
  remedyOf,
  verdictOf,
  type AdviceSimulation,
  type SimulationOptions,
} from './simulation/simulate.ts';
export { outcomeText, type Consistency } from './simulation/summary.ts';
export { figureLines, type Figures } from './simulation/figures.ts';
