/** Rules that give a number, with their reason. */
import type { Acting } from './groups.ts';
import type { Decides, Reason } from './reason.ts';

/** A rule that gives a value of a situation, with its reason. */
export interface ValueRule {
  readonly rule: string;
  readonly source: string;
  value(situation: Acting): number;
  because(situation: Acting): string;
}

/** What a rule decides here, and why. */
export function apply(
  rule: ValueRule,
  decides: Decides,
  situation: Acting,
): { readonly value: number; readonly reason: Reason } {
  const because = rule.because(situation);
  const reason = { rule: rule.rule, decides, because, source: rule.source };
  return { value: rule.value(situation), reason };
}
