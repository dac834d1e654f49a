/** Makes a failure as short as possible. */
export {
  allowanceAfter,
  budgetOfCandidates,
  FEW_FAULTS,
  UNLIMITED,
  type Allowance,
} from './allowance.ts';
export { asKept, minimize, minimizeNow, type MinimizeOptions } from './minimize.ts';
export { outageOf } from './outage.ts';
export { limitsLateness, withinAssumptions } from './punctual.ts';
export { confirmedNeeds } from './rare.ts';
export { shrinkRequestOf } from './request.ts';
export { roughlyNeededSteps } from './rough.ts';
export { lengthOf, type ShrunkFailure } from './stages.ts';
export { machineNeeds } from './timed/machine.ts';
export { budgetOfWarning, shrinkWarning, shrinkWarningNow } from './warning.ts';
