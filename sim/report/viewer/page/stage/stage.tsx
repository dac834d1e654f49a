/** The stage: a cluster that fills the screen. It shows live sessions, lessons and traces alike. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { distinctText } from '../../../../../protocols/common/index.ts';
import type { HiddenPart, PicturePart } from '../../model/lesson.ts';
import type { Conflict, Scene } from '../../model/scene.ts';
import { Brand } from '../brand.tsx';
import { isForField } from '../field-keys.ts';
import { reveal } from '../reveal.ts';
import { nextTheme, theme } from '../theme.ts';
import { ActionBar } from './action-bar.tsx';
import { CopyLink } from './copy-link.tsx';
import { useFittedCaption } from './fitted.ts';
import { Legend } from './legend.tsx';
import { Logs } from './logs.tsx';
import { messageText } from './messages.tsx';
import { epochWords, isNoOp } from './notation.ts';
import { Ring, type RingProps } from './ring.tsx';
import { areFaultsOpen, chosenMessage, selectedIn } from './selection.ts';

interface Props extends RingProps {
  readonly header: ComponentChildren;
  /** A line below the header. */
  readonly subtitle?: ComponentChildren;
  /** Buttons that are seldom needed. */
  readonly menu: ComponentChildren;
  /** What is happening, in a sentence or two. A selected message replaces it. */
  readonly caption: ComponentChildren;
  /** A lesson's text and buttons. */
  readonly narration?: ComponentChildren;
  /** A lesson's current beat. */
  readonly beat?: number | undefined;
  /** The part of the picture that the beat explains. */
  readonly part?: PicturePart | undefined;
  /** What a lesson leaves out. */
  readonly hidden?: readonly HiddenPart[] | undefined;
  readonly diagram?: ComponentChildren;
  readonly timeline: ComponentChildren;
  /** The stage shows what was last asked for, and nothing is moving towards it. */
  readonly isSettled: boolean;
}

const PARTS: Readonly<Record<PicturePart, string>> = {
  cluster: '.ring',
  logs: '.logs table',
  lamps: '.lamps',
};

export function Stage(props: Props) {
  const { scene, clock, controls, focus, caption } = props;
  const message = selectedIn(scene);
  const showsFaults = controls !== null && areFaultsOpen.value;
  const kind = props.diagram ? 'with-diagram' : '';
  const footer = useFittedCaption();
  const picture = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (props.beat === undefined || picture.current === null) return;
    const otherwise = focus.size > 0 ? '.logs .focused' : PARTS.cluster;
    reveal(picture.current, props.part ? PARTS[props.part] : otherwise);
  }, [props.beat, props.isSettled]);
  return (
    <main
      class="stage"
      data-settled={props.isSettled}
      onMouseDown={keepKeys}
      onChange={leaveCheckbox}
    >
      <header class="masthead bar">
        <Brand />
        {props.header}
        <Tools {...props} />
      </header>
      {props.subtitle}
      <div ref={picture} class={`picture ${kind}`} data-part={props.part}>
        {/* With a new key, a part measures its font again, which is smaller beside the diagram. */}
        <Ring key={`ring ${kind}`} scene={scene} clock={clock} controls={controls} focus={focus} />
        <section
          key={`side ${kind}`}
          class="side"
          aria-label="invariants and logs"
          style={{ '--rows': scene.nodes.length }}
        >
          <Lamps scene={scene} />
          {props.diagram}
          <Logs scene={scene} focus={focus} hidden={props.hidden} />
          {scene.violation !== null && <Harm scene={scene} />}
        </section>
      </div>
      <div ref={footer} class="footer">
        <Legend
          scene={scene}
          beat={props.beat}
          isSettled={props.isSettled}
          showsNew={!showsFaults}
        />
        {controls !== null && <ActionBar scene={scene} controls={controls} isShown={showsFaults} />}
        {props.narration}
        {(caption !== null || message !== undefined) && (
          <p class="caption" role="status" tabIndex={0}>
            {message === undefined ? caption : messageText(scene, message)}
          </p>
        )}
        {props.timeline}
      </div>
    </main>
  );
}

/** What is one click away. */
function Tools({ controls, menu }: Props) {
  const toggle = () => {
    areFaultsOpen.value = !areFaultsOpen.value;
    chosenMessage.value = null;
  };
  return (
    <span class="stage-tools">
      <button
        type="button"
        id="faults"
        aria-expanded={controls !== null && areFaultsOpen.value}
        disabled={controls === null}
        onClick={toggle}
      >
        faults
      </button>
      <button type="button" popovertarget="legend">
        legend
      </button>
      <button type="button" id="more" popovertarget="menu">
        more
      </button>
      <span id="menu" popover="auto">
        <CopyLink />
        {menu}
        <button type="button" onClick={nextTheme}>
          colours: {theme.value}
        </button>
      </span>
    </span>
  );
}

/** The keys that a presenter's remote control sends. */
const REMOTE = new Map([
  ['PageDown', 'ArrowRight'],
  ['PageUp', 'ArrowLeft'],
]);

/** A key clicks the button that names it, so the mouse and the keyboard cannot differ. */
function onKey(event: KeyboardEvent): void {
  const { key, target } = event;
  if (event.defaultPrevented) return;
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof HTMLElement)) return;
  if (isForField(event)) {
    if (key === 'Escape') target.blur();
    return;
  }
  if (key === ' ' && target.matches('button, a, [type=radio], [type=checkbox]')) return;
  // Up and down choose an answer, so that left and right still lead through the lesson.
  if (key.startsWith('Arrow') && target.matches('input:not([type=radio])')) return;
  const name = CSS.escape(REMOTE.get(key) ?? key);
  const button = document.querySelector<HTMLElement>(`.stage [data-key="${name}"]`);
  if (button === null) return;
  event.preventDefault();
  // A key that is held down stops at the end of a lesson.
  if (!(event.repeat && button.matches('a'))) button.click();
}

addEventListener('keydown', onKey);

/** A button that took the focus from a click would also take the next press of the space bar. */
function keepKeys(event: MouseEvent): void {
  if ((event.target as Element).closest('button, .ring') === null) return;
  event.preventDefault();
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

/** So would a checkbox, which a click on its label gives the focus too. */
function leaveCheckbox({ target }: Event): void {
  const box = target as HTMLElement;
  if (box.matches('[type=checkbox]:not(:focus-visible)')) box.blur();
}

const LAMPS = { holds: '✓', violated: '✗', unknown: '○' } as const;

function Lamps({ scene }: { scene: Scene }) {
  return (
    <ul class="lamps" aria-label="invariants">
      {scene.lamps.map(({ id, outcome }) => (
        <li
          key={id}
          class={outcome}
          title={`${id}: ${outcome === 'unknown' ? 'untested' : outcome}`}
        >
          {LAMPS[outcome]} {id.replace(/^[^/]*\//, '').replaceAll('-', ' ')}
        </li>
      ))}
    </ul>
  );
}

function valuesOf(scene: Scene, { sides }: Conflict): string {
  const isOneNode = sides[0]?.node === sides[1]?.node;
  const rivals = sides.map(({ cell }) => cell.own);
  const texts = sides.map(({ node, cell: { own, counts } }) => {
    const text = distinctText(own, rivals);
    const entry = `${isNoOp(text) ? 'no-op' : text} (${epochWords(scene, counts?.[0] ?? '')})`;
    const now = scene.nodes.find(({ name }) => name === node)?.cells.get(own.at);
    const where = now?.content === own.content ? 'at' : 'earlier at';
    return isOneNode ? entry : `${entry} ${where} ${node}`;
  });
  return texts.join(isOneNode ? ', then ' : ' ≠ ');
}

export function ConflictText({ scene }: { scene: Scene }) {
  const { conflict, columnName } = scene;
  return conflict ? <b>{`${columnName} ${conflict.at}: ${valuesOf(scene, conflict)}`}</b> : null;
}

function Harm({ scene }: { scene: Scene }) {
  return (
    <p class="harm" role="alert" tabIndex={0}>
      {scene.violation}
      <ConflictText scene={scene} />
    </p>
  );
}
