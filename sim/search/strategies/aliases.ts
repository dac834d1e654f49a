/**
 * Released names whose own strategies no longer exist. An alias keeps its name, because `--json`
 * and the journals of campaigns count runs by the name that was asked for.
 */
import type { SearchStrategy } from '../search-strategy.ts';
import { rounds, swarmWalks } from './untimed.ts';

/** Another name for `rounds`. */
export const branch: SearchStrategy = { ...rounds, name: 'branch' };

/** Another name for `rounds`. */
export const byzantineRounds: SearchStrategy = { ...rounds, name: 'byzantine-rounds' };

/** Another name for `swarmWalks`. */
export const coverageGuided: SearchStrategy = { ...swarmWalks, name: 'coverage-guided' };
