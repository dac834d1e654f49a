/** Finds where a missing rule matters, by comparing a run with the same steps under the rule. */
import { effectAt, type Run } from '../model/sentences.ts';

export interface Turn {
  readonly step: number;
  /**
   * With the rule, the node does something else; or it does the same, but a `message` of this type
   * has another content; or the step cannot happen.
   */
  readonly differs:
    | 'effect'
    | { readonly message: string; readonly words: readonly string[] }
    | 'step';
}

/** Null if the runs differ only in what no node has shown yet, such as a disk. */
export function turnOf(broken: Run, correct: Run): Turn | null {
  for (let step = 0; step < broken.store.count; step++) {
    if (step >= correct.store.count) return { step, differs: 'step' };
    if (effectAt(broken, step) !== effectAt(correct, step)) return { step, differs: 'effect' };
    const [sent = [], right = []] = [broken, correct].map(({ store }) => store.event(step).sends);
    const other = sent.find(({ content }, i) => content !== right[i]?.content);
    if (other !== undefined)
      return { step, differs: { message: other.type, words: wordsOf(broken, correct, step) } };
  }
  return null;
}

/** The wrong and the right content of a message of this step, if both runs deliver it. */
function wordsOf({ store }: Run, correct: Run, step: number): string[] {
  for (let i = step + 1; i < Math.min(store.count, correct.store.count); i++) {
    const { cause, words = '' } = store.event(i);
    const right = correct.store.event(i).words ?? '';
    if (cause === step && words !== right) return [words, right];
  }
  return [];
}
