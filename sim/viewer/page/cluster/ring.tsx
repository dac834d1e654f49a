/** The drawing of the cluster view: nodes in a ring, links, timers and messages in flight. */
import type { Edit } from '../../fork/edit.ts';
import type { Probed, ProbedNode } from '../../fork/request.ts';
import { inkOn, termColour } from '../../model/palette.ts';
import { projectionOf } from '../../model/projection.ts';
import type { TracedNode } from '../../../trace/index.ts';
import { forgeryOf } from '../describe-event.ts';
import { focused } from '../lesson-state.ts';
import type { TracePane } from '../pane.ts';
import { isByzantine } from './cluster-state.ts';

/** The drawing is 100 units wide and high. */
const RING = 37;
/** More messages than this would hide the links. */
const MOST_MESSAGES = 120;
/** The timers after which a node tries to replace its leader. */
const ELECTION_TIMERS = new Set(['election', 'view-change', 'failover']);

interface Point {
  readonly x: number;
  readonly y: number;
}

function placeOf(node: number, count: number): Point {
  const angle = (2 * Math.PI * node) / count;
  return { x: 50 + RING * Math.sin(angle), y: 50 - RING * Math.cos(angle) };
}

const radiusFor = (count: number) => Math.min(9.5, 85 / count);

/** A point on the way from one node's edge to another's, `aside` to the right of the link. */
function along(count: number, from: number, to: number, share: number, aside = 0): Point {
  const [a, b] = [placeOf(from, count), placeOf(to, count)];
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const edge = Math.min(length / 2, radiusFor(count) + 4);
  const way = edge + share * (length - 2 * edge);
  return { x: a.x + dx * way - dy * aside, y: a.y + dy * way + dx * aside };
}

/** How much of an interval has passed, from 0 to 1. */
function passed(now: number, from: number, to: number): number {
  return to <= from ? 1 : Math.max(0, Math.min(1, (now - from) / (to - from)));
}

function electionTimer(node: ProbedNode | undefined): ProbedNode['timers'][number] | undefined {
  return node?.timers.find(({ name }) => ELECTION_TIMERS.has(name));
}

interface RingProps {
  readonly pane: TracePane;
  readonly world: Probed | null;
  /** Null while the run cannot be forked. */
  readonly fork: ((edit: Edit) => void) | null;
}

export function Ring(props: RingProps) {
  const { pane, world } = props;
  const { nodes } = pane.store.header;
  return (
    <div class="ring">
      <svg viewBox="0 0 100 100" aria-hidden="true">
        {nodes.flatMap((_, a) =>
          nodes.slice(0, a).map((_other, b) => <Link key={`${a} ${b}`} {...props} a={b} b={a} />),
        )}
        {world !== null && nodes.map((name, i) => <Timer key={name} world={world} node={i} />)}
        {world?.messages.slice(-MOST_MESSAGES).map((message, i) => (
          <Message key={i} pane={pane} now={world.now} message={message} />
        ))}
      </svg>
      {nodes.map((name, i) => (
        <NodeButton key={name} {...props} node={i} />
      ))}
    </div>
  );
}

function Link({ pane, world, fork, a, b }: RingProps & { a: number; b: number }) {
  const count = pane.store.header.nodes.length;
  const [one, other] = [pane.nameOf(a), pane.nameOf(b)];
  const cuts = (world?.cuts ?? []).filter(
    ({ from, to }) => (from === a && to === b) || (from === b && to === a),
  );
  const [start, end] = [placeOf(a, count), placeOf(b, count)];
  const line = { x1: start.x, y1: start.y, x2: end.x, y2: end.y };
  const isCut = cuts.length > 0;
  const edit: Edit = isCut
    ? { type: 'heal', what: 'partitions' }
    : { type: 'cut', sides: [[one], [other]] };
  return (
    <g
      class={`wire ${isCut ? 'cut' : ''}`}
      data-link={`${one} ${other}`}
      onClick={() => fork?.(edit)}
    >
      {fork !== null && <title>{isCut ? 'heal all links' : `cut ${one} – ${other}`}</title>}
      <line {...line} class="target" />
      <line {...line} />
      {cuts.map(({ from, to }) => (
        <text key={to} {...along(count, from, to, 0.92)}>
          ✕
        </text>
      ))}
    </g>
  );
}

/** An arc around the node that shrinks until the timer fires. */
function Timer({ world, node }: { world: Probed; node: number }) {
  const timer = electionTimer(world.nodes[node]);
  if (timer === undefined) return null;
  const { x, y } = placeOf(node, world.nodes.length);
  const left = 1 - passed(world.now, timer.setAt, timer.deadline);
  return (
    <circle
      class="timer"
      cx={x}
      cy={y}
      r={radiusFor(world.nodes.length) + 1.4}
      pathLength={1}
      stroke-dasharray={`${left} 1`}
      transform={`rotate(-90 ${x} ${y})`}
    />
  );
}

function Message({
  pane,
  now,
  message,
}: {
  pane: TracePane;
  now: number;
  message: Probed['messages'][number];
}) {
  const { from, to, type, cause, sentAt, dueAt } = message;
  const count = pane.store.header.nodes.length;
  const { x, y } = along(count, from, to, passed(now, sentAt, dueAt), 1.6);
  const [a, b] = [placeOf(from, count), placeOf(to, count)];
  const degrees = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI;
  const isForged = forgeryOf(pane, cause) !== null;
  const isReply = /Reply|Response|Ack/.test(type);
  return (
    <path
      class={`message${isReply ? ' reply' : ''}${isForged ? ' forged' : ''}`}
      d={isForged ? 'M3 0L0 2.2L-3 0L0 -2.2Z' : 'M2.4 0L-1.8 1.7V-1.7Z'}
      transform={`translate(${x} ${y}) rotate(${degrees})`}
    >
      <title>{messageText(pane, message)}</title>
    </path>
  );
}

/** `n1 → n2 Prepare (forged: …)` */
export function messageText(
  pane: TracePane,
  { from, to, type, cause }: Probed['messages'][number],
): string {
  const forgery = forgeryOf(pane, cause);
  const text = `${pane.nameOf(from)} → ${pane.nameOf(to)} ${type}`;
  return forgery === null ? text : `${text} (${forgery})`;
}

function NodeButton({ pane, world, fork, node }: RingProps & { node: number }) {
  const { panel, header } = pane.store;
  const name = pane.nameOf(node);
  const { status, role, epoch, leads } = projectionOf(
    panel,
    pane.cluster.value[node] as TracedNode,
  );
  const term = epoch < 0 ? '' : panel.epochText(epoch);
  const action = ({ up: 'crash', down: 'restart', paused: 'resume' } as const)[status];
  const isFaulty = isByzantine(pane, node);
  const timer = electionTimer(world?.nodes[node]);
  const leftMs = Math.max(0, Math.round(((timer?.deadline ?? 0) - (world?.now ?? 0)) / 1000));
  const label = [
    `${name} ${status === 'up' ? `${role} ${term}` : status}`.trim(),
    ...(isFaulty ? ['Byzantine'] : []),
    ...(timer === undefined ? [] : [`${timer.name} timer in ${leftMs} ms`]),
    ...(fork === null ? [] : [`press to ${action}`]),
  ].join(', ');
  const { x, y } = placeOf(node, header.nodes.length);
  const size = `${2 * radiusFor(header.nodes.length)}%`;
  const colours = leads ? { background: termColour(epoch), color: inkOn(epoch) } : {};
  const marks = `${isFaulty ? ' byzantine' : ''}${focused.value.has(name) ? ' focused' : ''}`;
  return (
    <button
      type="button"
      class={`node ${status}${marks}`}
      data-node={name}
      style={{ left: `${x}%`, top: `${y}%`, width: size, height: size, ...colours }}
      title={label}
      aria-disabled={fork === null}
      onClick={() => fork?.({ type: action, node: name })}
    >
      <span aria-hidden="true">
        <b>
          {leads && '★'}
          {name}
          {isFaulty && '⚑'}
        </b>
        <small>{status === 'up' ? term : status}</small>
        {status === 'up' && !leads && role !== '' && <small class="role">{role}</small>}
      </span>
      <span class="sr">{label}</span>
    </button>
  );
}
