/** Sagas, with the rules to override. */
export { saga } from '../../../protocols/transactions/saga/index.ts';
export { paperRules, type SagaRules } from '../../../protocols/transactions/saga/rules.ts';
