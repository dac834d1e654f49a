/** Explains the symbols that are on the stage. */
import { useMemo } from 'preact/hooks';
import type { Scene } from '../../model/scene.ts';
import { foldedWord } from './logs.tsx';
import { abbreviated } from './messages.tsx';

type Entry = readonly [symbol: string, meaning: string];

/** Symbols that have left the stage stay for a while, so that the legend is calm. */
const REMEMBERED = 4;

function ofMessages(scene: Scene): Entry[] {
  return scene.messages.flatMap(({ type, to, carries, heldAt }) => {
    const short = abbreviated(scene, type);
    return present([
      [short.length === 1 || !type.startsWith(short), short, type.replace(/Reply$/, '')],
      [type.endsWith('Reply') || to >= scene.nodes.length, 'hollow label', 'a reply'],
      [carries === '✓' || carries === '✗', '✓ ✗', 'yes, no'],
      [/ \+\d+$/.test(carries), '+1', 'one more entry'],
      [heldAt !== undefined, '‖', 'held'],
    ]);
  });
}

function ofCluster({ nodes, messages, cuts, lamps, progress, protocol }: Scene): Entry[] {
  const cells = nodes.flatMap((node) => [...node.cells.values()]);
  const noOp = cells.find(({ text }) => text.startsWith('no-op'))?.text;
  const support = nodes.find((node) => node.support !== null)?.support;
  return present([
    [nodes.some(({ leads }) => leads), '★', 'leads'],
    [nodes.some(({ timer }) => timer !== null), 'arc', 'time to timeout'],
    [support !== undefined, '●○', `${support?.word} received`],
    [noOp !== undefined, noOp ?? '', 'empty entry'],
    [progress.length > 0, 'match', 'copied up to'],
    [progress.length > 0, 'next', 'to be sent'],
    [nodes.some(({ folded }) => folded > 0), foldedWord(protocol), 'replaced by saved data'],
    [cells.some(({ conflicts }) => conflicts), '≠', 'copies differ'],
    [nodes.some(({ isByzantine }) => isByzantine), '⚑', 'Byzantine or forged'],
    [cuts.length > 0 || messages.some(({ identity }) => identity === null), '✕', 'cut or lost'],
    [lamps.some(({ outcome }) => outcome === 'unknown'), '○ lamp', 'not tested yet'],
  ]);
}

const present = (all: readonly (readonly [boolean, ...Entry])[]): Entry[] =>
  all.flatMap(([isShown, ...entry]) => (isShown ? [entry] : []));

export function Legend({ scene }: { scene: Scene }) {
  const seen = useMemo(() => new Map<string, string>(), [scene.protocol, scene.nodes.length]);
  const flying = new Map(ofMessages(scene));
  for (const [symbol, meaning] of flying) seen.set(symbol, meaning);
  for (const symbol of seen.keys())
    if (seen.size > REMEMBERED && !flying.has(symbol)) seen.delete(symbol);
  const isBlank = scene.columns.length === 0 && scene.nodes.every(({ epoch }) => epoch < 0);
  const { symbols, legend } = isBlank ? { symbols: {}, legend: '' } : scene.panel;
  const entries = [...Object.entries(symbols ?? {}), ...ofCluster(scene), ...seen];
  return (
    <p class="legend">
      {symbols === undefined && <span>{legend}</span>}
      {entries.map(([symbol, meaning]) => (
        <span key={symbol}>
          <b>{symbol}</b> {meaning}
        </span>
      ))}
    </p>
  );
}
