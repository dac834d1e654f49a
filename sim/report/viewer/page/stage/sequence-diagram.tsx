/** The message diagram: a lane for each node, and time from left to right. */
import type { Panel } from '../../../../engine/index.ts';
import { termColour } from '../../model/palette.ts';
import type { Scene } from '../../model/scene.ts';
import type { Sequence, SequenceArrow } from '../../model/sequence.ts';
import { CHARACTER } from './cell.tsx';
import type { Field, Point } from './geometry.ts';
import { abbreviated, shortened } from './messages.tsx';
import { epochWords, isByValue, valueColour } from './notation.ts';
import { useSize } from './size.ts';

interface Props {
  readonly scene: Scene;
  readonly sequence: Sequence;
  readonly panel: Panel;
  /** No ring stands beside it, so it names everything in full. */
  readonly isAlone?: boolean;
}

interface Label extends Point {
  readonly text: string;
  readonly kind: 'name' | 'epoch' | 'type' | 'fact';
}

type Scale = (step: number, lane: number) => Point;

const LONGEST_NAME = 8;
const LONGEST_LABEL = 14;
const LONGEST_ALONE = 20;
/** It leaves room for the name of a request. */
const LONGEST_VALUED = 30;
const LONGEST_FACT = 48;
/** In em. */
const MARGIN = 1.7;
const LINE = 1.2;

export function SequenceDiagram(props: Props) {
  const [ref, size] = useSize();
  return (
    <div
      ref={ref}
      class="sequence"
      style={props.isAlone ? { '--rows': props.sequence.lanes.length } : {}}
      role="img"
      aria-label="the messages so far, from left to right"
    >
      {size !== null && <Drawing {...props} field={size} />}
    </div>
  );
}

function Drawing({ field, ...props }: Props & { field: Field }) {
  const { scene, sequence } = props;
  const { first, last, lanes, arrows, facts = [] } = sequence;
  const { width, height, em } = field;
  const names = lanes.map(({ name }) =>
    shortened(name, props.isAlone ? LONGEST_ALONE : LONGEST_NAME),
  );
  const left = (Math.max(...names.map(({ length }) => length)) * CHARACTER + 3) * em;
  const place: Scale = (step, lane) => ({
    x: left + ((width - left - MARGIN * em) * (step - first)) / Math.max(1, last - first),
    y: MARGIN * em + ((height - 2 * MARGIN * em) * lane) / Math.max(1, lanes.length - 1),
  });
  const labels = [
    ...names.map((text, i): Label => ({ text, kind: 'name', x: 0, y: place(first, i).y })),
    ...facts.map(({ step, lane, text }): Label => {
      const { x, y } = place(step, lane);
      const side = lane === 0 ? -LINE : LINE;
      return { text: shortened(text, LONGEST_FACT), kind: 'fact', x, y: y + side * em };
    }),
    ...epochLabels(props, place, em),
    ...typeLabels(props, place),
  ];
  return (
    <svg>
      {lanes.map(({ name, periods }, i) => (
        <g key={name}>
          <path class="lane" d={segment(place(first, i), place(last, i))} />
          {periods.map(({ since, until, status, leads, epoch }) => (
            <path
              key={since}
              class={`period ${status} ${leads ? 'leads' : ''}`}
              style={isByValue(scene) || epoch <= 0 ? {} : { color: termColour(epoch) }}
              d={segment(place(since, i), place(until, i))}
            />
          ))}
        </g>
      ))}
      {arrows.map((arrow) => (
        <Arrow key={arrow.arrives} scene={scene} arrow={arrow} place={place} />
      ))}
      {facts.map(({ step, lane }, i) => (
        <circle key={i} class="fact" cx={place(step, lane).x} cy={place(step, lane).y} r="0.4em" />
      ))}
      {withRoom(labels, field).map(({ text, kind, x, y }) => (
        <text key={`${x} ${y}`} class={kind} x={x} y={y}>
          {text}
        </text>
      ))}
    </svg>
  );
}

const segment = (a: Point, b: Point) => `M${a.x} ${a.y}L${b.x} ${b.y}`;

const pointOn = ({ leaves, arrives, from, to }: SequenceArrow, share: number, place: Scale) =>
  place(leaves + share * (arrives - leaves), from + share * (to - from));

const isRefusal = ({ type, carries }: SequenceArrow) => type === 'Rejected' || carries === '✗';

function Arrow({ scene, arrow, place }: { scene: Scene; arrow: SequenceArrow; place: Scale }) {
  const start = pointOn(arrow, 0, place);
  const end = pointOn(arrow, arrow.share, place);
  const degrees = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
  const color = isByValue(scene) ? valueColour(arrow.carries) : null;
  const look = isRefusal(arrow) ? 'refusal' : color === null ? '' : 'valued';
  return (
    <g class={`flight ${look}`} style={{ color }}>
      <path d={segment(start, end)} />
      <polygon
        points="0,0 -12,-5 -12,5"
        transform={`translate(${end.x} ${end.y}) rotate(${degrees})`}
      />
    </g>
  );
}

/** Each new epoch of a node, and each time that it leads or stops. */
function epochLabels({ scene, sequence, panel }: Props, place: Scale, em: number) {
  const { lanes, arrows } = sequence;
  return lanes.flatMap(({ periods }, lane) =>
    periods.flatMap(({ since, epoch, status, leads }, i): Label[] => {
      const isNew = epoch > 0 && epoch !== periods[i - 1]?.epoch;
      const change = `${leads ? '★' : ''}${isNew ? epochWords(scene, panel.epochText(epoch)) : ''}`;
      const text = status === 'up' ? change : status;
      const { x, y } = place(since, lane);
      // A label stands on the side from which the message that caused it did not come.
      const sender = arrows.find(({ arrives }) => arrives === since)?.from ?? lane;
      const isBelow = lane === lanes.length - 1 || sender < lane;
      return text === '' ? [] : [{ text, kind: 'epoch', x, y: isBelow ? y + em : y - em }];
    }),
  );
}

/** Values and refusals are always named, and other messages at the first of their type. */
function typeLabels({ scene, sequence: { arrows }, isAlone }: Props, place: Scale): Label[] {
  const named = new Set<string>();
  return arrows.flatMap((arrow, i): Label[] => {
    const { type, carries, from, to } = arrow;
    const share = 0.5 / Math.abs(to - from);
    if (arrow.share < share) return [];
    if (isAlone) {
      const content = scene.protocol === 'programs' ? arrow.words : carries;
      const text = shortened(
        `${type} ${content}`.trim(),
        isByValue(scene) ? LONGEST_VALUED : LONGEST_ALONE,
      );
      // Neighbours stand at different heights, so that each has room.
      const shift = (Math.sign(to - from) * ((i % 3) - 1)) / 2;
      return [{ text, kind: 'type', ...pointOn(arrow, share * (1 + shift), place) }];
    }
    const name = named.has(type) ? '' : abbreviated(scene, type);
    named.add(type);
    const text = isRefusal(arrow) ? '✗' : shortened(`${name} ${carries}`.trim(), LONGEST_LABEL);
    return text === '' ? [] : [{ text, kind: 'type', ...pointOn(arrow, share, place) }];
  });
}

/** Keeps labels inside the field, and omits one that would cover an earlier one. */
function withRoom(labels: readonly Label[], { width, em }: Field): Label[] {
  const half = ({ text }: Label) => ((text.length + 0.5) * CHARACTER * em) / 2;
  const placed: Label[] = [];
  for (const label of labels) {
    const x = Math.max(half(label), Math.min(width - half(label), label.x));
    const covers = (other: Label) =>
      Math.abs(other.x - x) < half(other) + half(label) && Math.abs(other.y - label.y) < LINE * em;
    if (!placed.some(covers)) placed.push({ ...label, x });
  }
  return placed;
}
