/** The public names of `schism/search`. */
export { defaultPortfolio, explore, scopeFor } from '../search/index.ts';
export type { Budget, Exploration, Found, Portfolio, Scope, Search } from '../search/index.ts';
