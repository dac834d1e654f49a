/** Questions and their answers on one line: repeated ones once, of many the first and the last. */

export interface Exchange {
  /** When it was asked, in microseconds. */
  readonly at: number;
  readonly ask: string;
  /** Null: none has arrived. */
  answer: string | null;
  /** It waits for no answer. */
  isNotice: boolean;
  isRoutine: boolean;
}

/** A greeting that has waited for so long is worth a word. */
const LONG_US = 1_000_000;
const SHOWN = 6;

/** Null: nothing is worth telling. */
export function exchangesText(all: readonly Exchange[], left: number, now: number): string | null {
  const told = all.filter(
    ({ isRoutine, answer, at }) => !isRoutine || (answer === null && now - at >= LONG_US),
  );
  if (told.length === 0) return null;
  const groups: { text: string; times: number }[] = [];
  for (const one of told) {
    const text = exchangeText(one);
    const last = groups.at(-1);
    if (last?.text === text) last.times++;
    else groups.push({ text, times: 1 });
  }
  const texts = groups.map(({ text, times }) => (times === 1 ? text : `${text} (${times} times)`));
  if (left === 0 && texts.length <= SHOWN) return texts.join('; ');
  const middle = left + Math.max(0, texts.length - SHOWN);
  const half = SHOWN / 2;
  const [first, last] = [texts.slice(0, half), texts.slice(Math.max(half, texts.length - half))];
  return [...first, `… ${middle} more`, ...last].join('; ');
}

function exchangeText({ ask, answer, isNotice }: Exchange): string {
  if (isNotice) return ask;
  return `${ask} → ${answer ?? 'no answer'}`;
}
