/** Exhaustive search: every order of events within bounds. */
export { BreadthFirst } from './bfs.ts';
export type { Exploration } from './model.ts';
export { WorldModel } from './world/model.ts';
export type { WorldState } from './world/state.ts';
