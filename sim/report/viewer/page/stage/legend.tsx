/** Explains each symbol when it first appears, and all of them on request. */
import { useMemo } from 'preact/hooks';
import type { Scene } from '../../model/scene.ts';
import { symbolsOf } from './symbols.ts';

interface Seen {
  readonly symbol: string;
  readonly meaning: string;
  /** The beat or the time at which it appeared. Null if it has only passed by between two beats. */
  readonly since: number | null;
}

/** Without beats, a symbol is explained until this many newer ones have appeared. */
const REMEMBERED = 3;
/** A jump in time brings many at once. The legend has the rest. */
const MOST_AT_ONCE = 6;
/** These name a shape, which the style sheet draws. */
const DRAWN = new Set(['dashed', 'dotted', 'arc', 'hollow']);

interface Props {
  readonly scene: Scene;
  readonly beat: number | undefined;
  readonly isSettled: boolean;
  readonly showsNew: boolean;
}

export function Legend({ scene, beat, isSettled, showsNew }: Props) {
  const seen = useMemo(() => new Map<string, Seen>(), [scene.protocol, scene.nodes.length]);
  const now = beat === undefined ? scene.at : isSettled ? beat : null;
  for (const [symbol, meaning] of symbolsOf(scene)) {
    seen.set(symbol, {
      symbol,
      meaning: seen.get(symbol)?.meaning ?? meaning,
      since: seen.get(symbol)?.since ?? now,
    });
  }
  const all = [...seen.values()];
  const recent = beat === undefined ? all.slice(-REMEMBERED).map(({ since }) => since) : [beat];
  const fresh = all.filter(({ since }) => recent.includes(since));
  return (
    <>
      <p class="new-symbols" hidden={!showsNew}>
        {(beat === undefined ? fresh.slice(-MOST_AT_ONCE) : fresh).map(explanation)}
      </p>
      <div id="legend" class="legend" popover="auto">
        {all.length === 0 ? 'No symbol has appeared yet.' : all.map(explanation)}
      </div>
    </>
  );
}

export function explanation({ symbol, meaning }: Omit<Seen, 'since'>) {
  return (
    <span key={symbol}>
      {DRAWN.has(symbol) ? (
        <i class={`sample ${symbol}`} role="img" aria-label={symbol} />
      ) : (
        <b>{symbol}</b>
      )}{' '}
      {meaning}
    </span>
  );
}
