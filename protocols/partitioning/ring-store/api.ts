/** A store on a hash ring, and its overridable rules. */
import { ringStore } from './index.ts';

export { ringStore as consistentHashing };
export { paperRules, type StoreRules } from './rules.ts';
