/** The result of one check of `schism doctor`. */

export interface Evidence {
  /** Whether the evidence comes from reading the scenario or from running it. */
  readonly by: 'analysis' | 'run';
  readonly text: string;
}

/** `does not apply`: the scenario has nothing that this check examines. */
export type Answer = 'yes' | 'no' | 'unknown' | 'does not apply';

/** A suggested change, and the result of repeating the failing run with it. */
export interface Remedy {
  readonly change: string;
  /** Null if a run cannot test the change. */
  readonly outcome: string | null;
}

export interface Finding {
  /** `cause` appears only if the original run has a violation. */
  readonly name:
    | 'quorum'
    | 'clocks'
    | 'partition'
    | 'fencing'
    | 'idempotency'
    | 'recovery'
    | 'cause';
  /** The check's heading in the output. */
  readonly question: string;
  readonly answer: Answer;
  readonly evidence: readonly Evidence[];
  /** Suggested changes, if the answer is no. */
  readonly remedies: readonly Remedy[];
}

export function read(text: string): Evidence {
  return { by: 'analysis', text };
}

export function seen(text: string): Evidence {
  return { by: 'run', text };
}

export function finding(
  name: Finding['name'],
  question: string,
  answer: Answer,
  evidence: readonly Evidence[],
  remedies: readonly Remedy[] = [],
): Finding {
  return { name, question, answer, evidence, remedies };
}

export function plural(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? '' : 's'}`;
}
