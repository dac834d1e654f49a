/** The nodes in a ring, with their timers and links. A drag across it draws a partition. */
import { effect, useSignal, type ReadonlySignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { inkOn, termColour } from '../../model/palette.ts';
import type { Scene, SceneNode } from '../../model/scene.ts';
import { reducedMotion } from '../theme.ts';
import { along, CROWDED, layoutOf, sidesOf, type Layout, type Point } from './geometry.ts';
import { Messages } from './messages.tsx';
import { epochWords, isByValue, stateWord } from './notation.ts';
import {
  areFaultsOpen,
  chosenMessage,
  chosenNode,
  isCut,
  isPickingLink,
  nameIn,
} from './selection.ts';
import { partition, selectedIn, toggledLink, type Controls } from './selection.ts';
import { useSize } from './size.ts';

export interface RingProps {
  readonly scene: Scene;
  readonly clock: ReadonlySignal<number>;
  /** Null if the run cannot be changed. */
  readonly controls: Controls | null;
  /** The nodes that a lesson points at. */
  readonly focus: ReadonlySet<string>;
}

type Placed = RingProps & { readonly layout: Layout };

export function Ring(props: RingProps) {
  const { scene, controls } = props;
  const kind = scene.nodes.length <= 3 ? 'few' : '';
  const [ref, size] = useSize(kind);
  const layout = size && layoutOf(size, scene.nodes.length, scene.clients.length);
  const drag = useSignal<readonly [Point, Point] | null>(null);
  const pointOf = ({ clientX, clientY }: PointerEvent): Point => {
    const { left, top } = (ref.current as HTMLElement).getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };
  const begin = (event: PointerEvent) => {
    const isOnPart = (event.target as Element).closest('button, .message') !== null;
    if (controls !== null && !isOnPart) drag.value = [pointOf(event), pointOf(event)];
  };
  const move = (event: PointerEvent) => {
    if (drag.value === null || layout === null) return;
    drag.value = [drag.value[0], pointOf(event)];
    // Capturing at once would take the click away from a link.
    if (isLong(drag.value, layout)) ref.current?.setPointerCapture(event.pointerId);
  };
  const end = () => {
    const line = drag.value;
    drag.value = null;
    if (line === null || layout === null || !isLong(line, layout)) return;
    const sides = sidesOf(layout, ...line);
    if (sides.every((side) => side.length > 0)) controls?.act(...partition(scene, sides));
  };
  return (
    <div
      ref={ref}
      class={`ring ${kind}`}
      onPointerDown={begin}
      onPointerMove={move}
      onPointerUp={end}
      onPointerCancel={() => (drag.value = null)}
    >
      {layout !== null && <Parts {...props} layout={layout} line={drag.value} />}
    </div>
  );
}

const isLong = ([a, b]: readonly [Point, Point], { em }: Layout) =>
  Math.hypot(b.x - a.x, b.y - a.y) > 2 * em;

const lineOf = (a: Point, b: Point) => ({ x1: a.x, y1: a.y, x2: b.x, y2: b.y });

function Parts({ line, ...props }: Placed & { line: readonly [Point, Point] | null }) {
  const { scene, layout } = props;
  const { nodes } = scene;
  return (
    <>
      <svg aria-hidden="true">
        {nodes.flatMap((_, b) =>
          nodes.slice(0, b).map((_other, a) => <Link key={`${a} ${b}`} {...props} a={a} b={b} />),
        )}
        {nodes.map(({ name }, i) => (
          <Timer key={name} {...props} node={i} />
        ))}
        {line !== null && <line class="knife" {...lineOf(...line)} />}
      </svg>
      <Messages {...props} />
      {nodes.map(({ name }, i) => (
        <NodeButton key={name} {...props} node={i} />
      ))}
      {layout.places.slice(nodes.length).map(({ x, y }, i) => (
        <span key={i} class="client" style={{ left: `${x}px`, top: `${y}px` }}>
          {scene.clients[i]}
        </span>
      ))}
    </>
  );
}

function Link({ scene, layout, controls, a, b }: Placed & { a: number; b: number }) {
  const ends = lineOf(along(layout, a, b, 0), along(layout, a, b, 1));
  const [there, back] = [isCut(scene, a, b), isCut(scene, b, a)];
  // A link that is cut in one direction has its cross at the end that hears nothing.
  const cross = along(layout, a, b, there === back ? 0.5 : there ? 0.9 : 0.1);
  const arm = 0.35 * layout.em;
  const d = 2 * arm;
  return (
    <g
      class={`wire ${there || back ? 'cut' : ''}`}
      data-link={`${nameIn(scene, a)} ${nameIn(scene, b)}`}
      onClick={() => controls?.act(...toggledLink(scene, a, b))}
    >
      {controls !== null && <line {...ends} class="target" />}
      <line {...ends} />
      {(there || back) && (
        <path d={`M${cross.x - arm} ${cross.y - arm}l${d} ${d}m0 ${-d}l${-d} ${d}`} />
      )}
    </g>
  );
}

/** An arc around the node that shrinks until its election timer fires. */
function Timer({ scene, layout, clock, node }: Placed & { node: number }) {
  const ref = useRef<SVGCircleElement>(null);
  const { timer, status } = scene.nodes[node] as SceneNode;
  useLayoutEffect(() =>
    effect(() => {
      if (timer === null) return;
      const passed = reducedMotion.matches ? 0 : clock.value - scene.at;
      const left = Math.max(0, Math.min(1, timer.left - timer.rate * passed));
      ref.current?.setAttribute('stroke-dasharray', `${left.toFixed(3)} 1`);
    }),
  );
  if (timer === null || status === 'down') return null;
  const { x, y } = layout.places[node] as Point;
  const circle = { cx: x, cy: y, r: layout.radius + 0.3 * layout.em, pathLength: 1 };
  return <circle ref={ref} class="timer" {...circle} transform={`rotate(-90 ${x} ${y})`} />;
}

function NodeButton({ scene, layout, controls, focus, node }: Placed & { node: number }) {
  const shown = scene.nodes[node] as SceneNode;
  const { name, status, epoch, epochText, isByzantine, support } = shown;
  const leads = shown.leads && status !== 'down';
  const isRoomy = layout.nodes < CROWDED;
  const word = stateWord(scene, shown);
  const { x, y } = layout.places[node] as Point;
  const size = `${2 * layout.radius}px`;
  const isFilled = leads && status === 'up';
  const hasColour = epoch > 0 && !isByValue(scene);
  const colours = hasColour ? { '--colour': termColour(epoch), '--on': inkOn(epoch) } : {};
  const looks = [
    status,
    isFilled ? 'leads' : '',
    isByzantine ? 'byzantine' : '',
    focus.has(name) ? 'focused' : '',
  ];
  const isChosen =
    controls !== null && areFaultsOpen.value && chosenNode.value === node && !selectedIn(scene);
  const pick = () => {
    areFaultsOpen.value = true;
    const [other, isLink] = [chosenNode.value, isPickingLink.value];
    [isPickingLink.value, chosenMessage.value] = [false, null];
    if (isLink && other !== node) controls?.act(...toggledLink(scene, other, node));
    else chosenNode.value = node;
  };
  // The end of a long name tells replicas apart: `postgres-2`.
  const most = (isRoomy ? 8 : 6) - Number(leads) - Number(isByzantine);
  const shortName = name.length > most ? `${name.slice(0, most - 3)}…${name.slice(-2)}` : name;
  const shortWord = isRoomy || status !== 'up' ? (word.split(' ')[0] ?? '').slice(0, 11) : '';
  const inEpoch = epochWords(scene, epochText);
  const shownEpoch = isRoomy || status === 'up' ? inEpoch : '';
  // Voice control needs the visible words first, and in their order.
  const spoken = [
    shortName,
    shortWord,
    shownEpoch,
    name,
    word,
    inEpoch,
    leads && word === 'proposer' ? 'leader' : '',
    isByzantine ? 'Byzantine' : '',
  ];
  return (
    <button
      type="button"
      class={`node ${looks.join(' ')}`}
      data-node={name}
      data-key={node + 1}
      style={{ left: `${x}px`, top: `${y}px`, width: size, height: size, ...colours }}
      aria-label={[...new Set(spoken)].filter((text) => text !== '').join(' ')}
      aria-pressed={isChosen}
      onClick={pick}
    >
      <b class={name.length > 3 ? 'long' : ''}>
        {leads && '★'}
        {shortName}
        {isByzantine && '⚑'}
      </b>{' '}
      <span>{shortWord}</span> <span>{shownEpoch}</span>
      {support !== null && (
        <span class="support">
          {scene.nodes.map((voter) => (
            <i key={voter.name} class={support.from.includes(voter.name) ? 'given' : ''} />
          ))}
        </span>
      )}
    </button>
  );
}
