/** The symbols that a scene shows, and their meanings. */
import type { Scene } from '../../model/scene.ts';
import { quorumIn } from '../../model/votes.ts';
import { abbreviated } from './messages.tsx';
import { foldedWord, hasTerms, hasTick, isNoOp } from './notation.ts';

type Explained = readonly [symbol: string, meaning: string];

const present = (all: readonly (readonly [boolean, ...Explained])[]): Explained[] =>
  all.flatMap(([isShown, ...entry]) => (isShown ? [entry] : []));

const cellsOf = ({ nodes }: Scene) => nodes.flatMap((node) => [...node.cells.values()]);

function ofMessages(scene: Scene): Explained[] {
  return scene.messages.flatMap(({ type, carries, heldAt }) => {
    const short = abbreviated(scene, type);
    return present([
      [short.length === 1 || !type.startsWith(short), short, type.replace(/Reply$/, '')],
      [type.endsWith('Reply'), 'hollow', 'a reply'],
      [carries === '✓' || carries === '✗', '✓ ✗', 'yes, no'],
      [/ \+\d+$/.test(carries), '+1', 'one more entry'],
      [heldAt !== undefined, '‖', 'held'],
    ]);
  });
}

function ofCluster(scene: Scene): Explained[] {
  const { nodes, messages, cuts, lamps, progress } = scene;
  const support = nodes.find((node) => node.support !== null)?.support;
  return present([
    [nodes.some(({ leads }) => leads), '★', 'leads'],
    [nodes.some(({ timer }) => timer !== null), 'arc', 'timeout'],
    [support !== undefined, '●○', `${support?.word} received`],
    [progress.length > 0, 'match', 'copied up to'],
    [progress.length > 0, 'next', 'to send'],
    [nodes.some(({ folded }) => folded > 0), foldedWord(scene), 'replaced by saved data'],
    [cellsOf(scene).some(({ conflicts }) => conflicts), '≠', 'copies differ'],
    [nodes.some(({ isByzantine }) => isByzantine), '⚑', 'Byzantine or forged'],
    [cuts.length > 0 || messages.some(({ identity }) => identity === null), '✕', 'cut or lost'],
    [lamps.some(({ outcome }) => outcome === 'unknown'), '○', 'not tested yet'],
  ]);
}

function ofPanel(scene: Scene): Explained[] {
  const { nodes, panel, protocol } = scene;
  const cells = cellsOf(scene);
  if (cells.length === 0 && nodes.every(({ epoch }) => epoch < 0)) return [];
  const has = (wanted: string) => cells.some(({ stage }) => stage === wanted);
  const hasApplied = nodes.some(({ applied }) => (applied?.upTo ?? 0) > 0);
  const isShown = new Map([
    ['dotted', has('open')],
    ['dashed', has('held')],
    ['✓', cells.some(hasTick)],
    ['applied 1', hasApplied],
    ['executed 1', hasApplied],
    // The stage spells these out, or draws them as dots.
    ['t2', !hasTerms(scene)],
    ['v1', protocol !== 'pbft'],
    ['a1/2', false],
    ['P1/3 C0/3', false],
  ]);
  const own = Object.entries(panel.symbols ?? { '': panel.legend });
  const withTerm = hasTerms(scene)
    ? cells.filter(({ counts, epoch }) => counts?.[0] === `t${epoch}`)
    : [];
  return present([
    [withTerm.length > 0, 'large number', 'term'],
    [withTerm.some(({ text }) => isNoOp(text)), 'number alone', 'no-op'],
    ...own.map(([symbol, meaning]) => [isShown.get(symbol) ?? true, symbol, meaning] as const),
    [cells.some(({ counts }) => counts?.some(quorumIn)), '●●○', 'has 2, needs 3'],
  ]);
}

export const symbolsOf = (scene: Scene): Explained[] => [
  ...ofPanel(scene),
  ...ofCluster(scene),
  ...ofMessages(scene),
];
