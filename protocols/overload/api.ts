/** A server under load, with the rules to override. */
export { overload, paperRules, type OverloadRules } from './index.ts';
