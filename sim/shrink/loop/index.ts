/** What every shrink has, whatever it removes: passes, a budget, and threads that share it. */
export { Budget, LEAST_TRIES, type Limits } from './budget.ts';
export { removeRanges } from './delta.ts';
export { fewer } from './fewer.ts';
export { Patience } from './patience.ts';
export { Rota, type Pass } from './rota.ts';
export { sharedVerdicts, Verdicts } from './verdicts.ts';
