/** A server under load, with the rules to override. */
export { overload, paperRules, type OverloadRules } from '../../../protocols/overload/index.ts';
