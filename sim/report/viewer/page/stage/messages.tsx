/** The messages in flight. They move with every frame, so their places bypass the renderer. */
import { effect, type ReadonlySignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { afterType, type Scene, type SceneMessage } from '../../model/scene.ts';
import { votedValue } from '../../model/votes.ts';
import { reducedMotion } from '../theme.ts';
import { along, progressOf, spread, type Layout } from './geometry.ts';
import { isByValue, valueColour } from './notation.ts';
import { areFaultsOpen, chosenMessage, nameIn, type Controls } from './selection.ts';

const REPLY = /(?<=.)(?:Reply|Response|Resp|Result)$/;
const LONGEST_CONTENT = 12;

/** `AE` for AppendEntries and its reply. A name of one word is kept if it is short enough. */
export function abbreviated({ protocol, nodes }: Scene, type: string): string {
  const name = type.replace(REPLY, '');
  const words = name.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g) ?? [];
  // Where every node writes to every other, there is room only for initials.
  const isCrowded = protocol === 'pbft' && nodes.length > 4 && /^(?:Prepare|Commit)$/.test(name);
  if (words.length > 1 || isCrowded)
    return words.map((word) => word.charAt(0).toUpperCase()).join('');
  return name.length > 10 ? `${name.slice(0, 8)}.` : name;
}

export const shortened = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text;

/** `n1 → n2 Prepare view=0 (forged: …)` */
export function messageText(scene: Scene, message: SceneMessage): string {
  const { from, to, type, details, forgery, heldAt } = message;
  const notes = [forgery ?? '', heldAt === undefined ? '' : 'held'].filter((one) => one !== '');
  const way = `${nameIn(scene, from)} → ${nameIn(scene, to)}`;
  return `${way} ${type} ${details}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

interface Props {
  readonly scene: Scene;
  readonly layout: Layout;
  readonly clock: ReadonlySignal<number>;
  readonly controls: Controls | null;
}

export function Messages({ scene, layout, clock, controls }: Props) {
  const ref = useRef<HTMLDivElement>(null);
  const chosen = chosenMessage.value;
  const messages = scene.messages.filter(({ from, to }) => {
    return from !== to && Math.max(from, to) < layout.places.length;
  });
  useLayoutEffect(() => {
    const elements = [...(ref.current?.children ?? [])] as HTMLElement[];
    const sizes = elements.map(({ offsetWidth, offsetHeight }) => ({
      halfWidth: offsetWidth / 2,
      halfHeight: offsetHeight / 2,
    }));
    return effect(() => {
      const now = reducedMotion.matches && controls?.isLive === true ? scene.at : clock.value;
      const boxes = messages.map((message, i) => ({
        ...along(layout, message.from, message.to, progressOf(message, now), 0.5 * layout.em),
        ...(sizes[i] as (typeof sizes)[0]),
      }));
      const hasRoom = spread(boxes, layout);
      for (const [i, { x, y, halfWidth, halfHeight }] of boxes.entries()) {
        const element = elements[i] as HTMLElement;
        element.style.transform = `translate(${x - halfWidth}px, ${y - halfHeight}px)`;
        element.toggleAttribute('data-crowded', hasRoom[i] !== true);
      }
    });
  });
  return (
    <div ref={ref} class="messages" aria-hidden="true">
      {messages.map((message) => {
        const { key, type, from, to, identity, forgery, heldAt, vote } = message;
        const carries = vote ? votedValue(vote, from, scene.nodes) : message.carries;
        const colour = isByValue(scene) && to < layout.nodes ? valueColour(carries) : null;
        const [a, b] = [along(layout, from, to, 0), along(layout, to, from, 0)];
        const looks = [
          REPLY.test(type) || to >= layout.nodes ? 'reply' : '',
          colour === null ? '' : 'valued',
          forgery === null ? '' : 'forged',
          identity === null ? 'lost' : '',
          key === chosen ? 'chosen' : '',
        ];
        const mark = identity === null ? '✕ ' : heldAt === undefined ? '' : '‖ ';
        const choose = () => {
          if (identity === null) return;
          controls?.freeze();
          chosenMessage.value = key;
          areFaultsOpen.value = true;
        };
        return (
          <span
            key={key}
            class={`message ${looks.join(' ')}`}
            style={{ '--colour': colour }}
            title={messageText(scene, message)}
            onPointerDown={choose}
          >
            <svg viewBox="-6 -6 12 12" style={{ rotate: `${Math.atan2(b.y - a.y, b.x - a.x)}rad` }}>
              <path d="M-5 0H5M1 -4L5 0L1 4" />
            </svg>
            {`${mark}${forgery === null ? '' : '⚑ '}${abbreviated(scene, type)} `}
            {shortened(afterType(type, carries), LONGEST_CONTENT)}
          </span>
        );
      })}
    </div>
  );
}
