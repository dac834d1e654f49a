export type Behaviour = 'right' | 'stale' | 'lagging' | 'forgetful';
export function createStore(behaviour: Behaviour): object;
export function answer(store: object, client: string, command: object, isLate: boolean): unknown;
