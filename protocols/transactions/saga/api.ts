/** Sagas, with the rules to override. */
export { saga } from './index.ts';
export { paperRules, type SagaRules } from './rules.ts';
