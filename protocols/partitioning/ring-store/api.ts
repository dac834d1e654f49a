/** A store on a hash ring, with the rules to override. */
import { ringStore } from './index.ts';

export { ringStore as consistentHashing };
export { paperRules, type StoreRules } from './rules.ts';
