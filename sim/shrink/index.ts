/** Makes a failure as short as possible. */
export {
  allowanceAfter,
  budgetOfCandidates,
  FEW_FAULTS,
  UNLIMITED,
  type Allowance,
} from './allowance.ts';
export { machineNeeds } from './machine.ts';
export {
  asKept,
  lengthOf,
  minimize,
  minimizeNow,
  type MinimizeOptions,
  type ShrunkFailure,
} from './minimize.ts';
export { outageOf } from './outage.ts';
export { limitsLateness, withinAssumptions } from './punctual.ts';
export { confirmedNeeds } from './rare.ts';
export { shrinkRequestOf } from './request.ts';
export { roughlyNeededSteps } from './rough.ts';
export { shrinkUntil } from './threads.ts';
export { budgetOfWarning, shrinkWarning, shrinkWarningNow } from './warning.ts';
