/** A challenge's parts of the stage. */
import type { ComponentChildren } from 'preact';

/** Null unless a challenge is open. */
export function challengeParts(): {
  header: ComponentChildren;
  narration: ComponentChildren;
} | null {
  return null;
}

export function ChallengeOffers() {
  return null;
}
