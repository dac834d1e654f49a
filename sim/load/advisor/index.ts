/** The advisor's interface: recommendations, their simulation, and the doctor. */
export { advise, outputOf, type Advice, type AdviceOutput } from './advise.ts';
export { availabilityLimits } from './availability.ts';
export { calculateQuorum, validateCluster } from './cluster.ts';
export type { ClusterAnswer, ClusterQuestion } from './cluster.ts';
export { isMadeFor, scenarioFor } from './scenario.ts';
export { contextIn, contextSchema, loadContext, type Context } from './context.ts';
export { examine, findings, type Diagnosis } from './doctor/examine.ts';
export type { Finding } from './doctor/finding.ts';
export { ImpossibleStep } from './doctor/variant-runner.ts';
export {
  mutantProblems,
  simulateAdvice,
  simulationSteps,
  verdictOf,
} from './simulation/simulate.ts';
export type { AdviceSimulation, SimulationOptions } from './simulation/simulate.ts';
export { outcomeText, type Consistency, type Figures } from './simulation/summary.ts';
export { reportPage, reportSvg } from './report/page.ts';
