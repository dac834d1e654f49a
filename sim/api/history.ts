/** The public names of `schism/history`. */
export {
  appendString,
  bank,
  casRegister,
  check,
  ConsistencyError,
  counter,
  fencedLock,
  map,
  mutex,
  queue,
  register,
  set,
} from '../../invariants/history/index.ts';
export type {
  Access,
  CheckRequest,
  CheckResult,
  Counterexample,
  Model,
  TransactionModel,
  Verdict,
} from '../../invariants/history/index.ts';
