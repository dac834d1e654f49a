/** A store on a hash ring, with the rules to override. */
import { ringStore } from '../../../protocols/partitioning/ring-store/index.ts';

export { ringStore as consistentHashing };
export { paperRules, type StoreRules } from '../../../protocols/partitioning/ring-store/rules.ts';
