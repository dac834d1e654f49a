/** How `observe.ts` reaches the simulation. */

/** A client's request: `{ type: 'write', key: 'x', value: 1 }`. */
export interface Input {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** The interface to the simulation, which a simulated program finds at `globalThis[DOOR]`. */
export interface Door {
  observe(view: object): void;
  /** Starts an operation and returns its id. */
  begin(input: Input): number;
  /** `isMissing`: the output is null because the server has answered 404. */
  end(id: number, outcome: 'ok' | 'fail' | 'info', output: unknown, isMissing?: boolean): void;
  isRemoved?(id: string): boolean;
  nowMs?(): number;
}

export const DOOR = Symbol.for('schism.program');
