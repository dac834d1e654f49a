/** The message diagram: a lane for each node, and time from left to right. */
import type { Panel } from '../../../../engine/index.ts';
import { placeLabels, type Label, type Segment } from '../../model/diagram-labels.ts';
import { termColour } from '../../model/palette.ts';
import { afterType, type Scene } from '../../model/scene.ts';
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

type Scale = (step: number, lane: number) => Point;

const LONGEST_NAME = 8;
const LONGEST_LABEL = 14;
const LONGEST_ALONE = 20;
/** It leaves room for the name of a request. */
const LONGEST_VALUED = 30;
const LONGEST_FACT = 48;
/** In em. */
const MARGIN = 1.7;
const LINE = 1.3;
/** Where a label may stand between two lanes, as shares of their distance, best first. */
const LABEL_HEIGHTS = [0.5, 0.33, 0.67, 0.22, 0.78];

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
  const messageLabels = props.isAlone ? reportLabels(props, place) : stageLabels(props, place);
  const avoids = arrows.map((arrow) => segmentOf(arrow, place));
  const labels = [
    ...names.map((text, i): Label => {
      return { text, kind: 'name', places: [{ x: 0, y: place(first, i).y }] };
    }),
    ...facts.map(({ step, lane, text }): Label => {
      const { x, y } = place(step, lane);
      const side = lane === 0 ? -LINE : LINE;
      const places = [side, -side].map((offset) => ({ x, y: y + offset * em }));
      return { text: shortened(text, LONGEST_FACT), kind: 'fact', places, avoids };
    }),
    ...epochLabels(props, place, em),
    ...messageLabels,
  ];
  const room = { width, characterWidth: CHARACTER * em, lineHeight: LINE * em };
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
      {placeLabels(labels, room).map(({ text, kind, x, y, halfWidth, halfHeight }) => (
        <g key={`${x} ${y}`} class={`label ${kind}`}>
          {(kind === 'selected' || kind === 'marked') && (
            <rect
              x={x - halfWidth}
              y={y - halfHeight}
              width={2 * halfWidth}
              height={2 * halfHeight}
              rx="4"
            />
          )}
          <text x={x} y={y}>
            {text}
          </text>
        </g>
      ))}
    </svg>
  );
}

const segment = (a: Point, b: Point) => `M${a.x} ${a.y}L${b.x} ${b.y}`;

const pointOn = ({ leaves, arrives, from, to }: SequenceArrow, share: number, place: Scale) =>
  place(leaves + share * (arrives - leaves), from + share * (to - from));

const segmentOf = (arrow: SequenceArrow, place: Scale): Segment => [
  pointOn(arrow, 0, place),
  pointOn(arrow, 1, place),
];

const isRefusal = ({ type, carries }: SequenceArrow) => type === 'Rejected' || carries === '✗';

function Arrow({ scene, arrow, place }: { scene: Scene; arrow: SequenceArrow; place: Scale }) {
  const start = pointOn(arrow, 0, place);
  const end = pointOn(arrow, arrow.share, place);
  const degrees = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
  const color = isByValue(scene) ? valueColour(arrow.carries) : null;
  const look = isRefusal(arrow) ? 'refusal' : color === null ? '' : 'valued';
  return (
    <g class={`flight ${look} ${arrow.emphasis ?? ''}`} style={{ color }}>
      <path d={segment(start, end)} />
      <polygon
        points="0,0 -12,-5 -12,5"
        transform={`translate(${end.x} ${end.y}) rotate(${degrees})`}
      />
    </g>
  );
}

/** Each new epoch of a node, and each time that it leads or stops. */
function epochLabels({ scene, sequence, panel, isAlone }: Props, place: Scale, em: number) {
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
      const side = isBelow ? em : -em;
      const places = (isAlone ? [side, -side] : [side]).map((offset) => ({ x, y: y + offset }));
      return text === '' ? [] : [{ text, kind: 'epoch', places }];
    }),
  );
}

/** Values and refusals are always named, and other messages at the first of their type. */
function stageLabels({ scene, sequence: { arrows } }: Props, place: Scale): Label[] {
  const named = new Set<string>();
  return arrows.flatMap((arrow): Label[] => {
    const { type, carries, from, to } = arrow;
    const share = 0.5 / Math.abs(to - from);
    if (arrow.share < share) return [];
    const name = named.has(type) ? '' : abbreviated(scene, type);
    named.add(type);
    const text = isRefusal(arrow)
      ? '✗'
      : shortened(`${name} ${afterType(name, carries)}`.trim(), LONGEST_LABEL);
    return text === '' ? [] : [{ text, kind: 'type', places: [pointOn(arrow, share, place)] }];
  });
}

/**
 * The selected and the marked messages are named first. Any other is named only where its label
 * touches no other arrow, because a reader could not tell to which arrow it belongs.
 */
function reportLabels({ scene, sequence: { arrows } }: Props, place: Scale): Label[] {
  const labels = arrows.map((arrow): Label => {
    const { type, carries, words, from, to, emphasis } = arrow;
    const content = scene.protocol === 'programs' ? words : carries;
    const longest = isByValue(scene) ? LONGEST_VALUED : LONGEST_ALONE;
    const gaps = Math.abs(to - from);
    const shares = LABEL_HEIGHTS.flatMap((height) =>
      Array.from({ length: gaps }, (_, gap) => (gap + height) / gaps),
    );
    return {
      text: shortened(`${type} ${afterType(type, content)}`.trim(), longest),
      kind: emphasis ?? 'type',
      places: shares.map((share) => pointOn(arrow, share, place)),
      avoids: arrows.filter((other) => other !== arrow).map((other) => segmentOf(other, place)),
      isOptional: emphasis === undefined,
    };
  });
  // The latest message is the one that the reader has just selected.
  return labels.toReversed().toSorted((a, b) => Number(a.isOptional) - Number(b.isOptional));
}
