/** Sagas and their overridable rules. */
export { saga } from './index.ts';
export { paperRules, type SagaRules } from './rules.ts';
