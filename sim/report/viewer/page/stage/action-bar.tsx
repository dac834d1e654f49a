/** The controls for the selected node or message. Each button names its key. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { splitVote, timeOut } from '../../live/timeouts.ts';
import type { Scene, SceneMessage, SceneNode } from '../../model/scene.ts';
import { chosenMessage, chosenNode, heal, isPickingLink, movedAcross } from './selection.ts';
import { areFaultsOpen, selectedIn, type Controls } from './selection.ts';

const command = signal('put x 1');

interface KeyedProps {
  /** As `KeyboardEvent.key` has it. The stage clicks the button for it. */
  readonly keyName: string;
  readonly run: () => void;
  readonly isOff?: boolean;
  readonly isPrimary?: boolean;
  readonly id?: string;
  readonly children: ComponentChildren;
}

const KEY_LABELS: Readonly<Record<string, string>> = {
  ' ': 'space',
  ArrowLeft: '←',
  ArrowRight: '→',
  Escape: 'esc',
};

export function Keyed({ keyName, run, isOff = false, isPrimary, id, children }: KeyedProps) {
  return (
    <button
      type="button"
      id={id}
      class={isPrimary === true ? 'primary' : ''}
      data-key={keyName}
      title={`key: ${KEY_LABELS[keyName] ?? keyName}`}
      aria-disabled={isOff}
      onClick={() => isOff || run()}
    >
      {children} <kbd>{KEY_LABELS[keyName] ?? keyName}</kbd>
    </button>
  );
}

interface Props {
  readonly scene: Scene;
  readonly controls: Controls;
}

export function ActionBar({ scene, controls, isShown }: Props & { isShown: boolean }) {
  const message = selectedIn(scene);
  const flying = scene.messages.filter(({ identity }) => identity !== null);
  const next = () => {
    controls.freeze();
    const at = flying.findIndex(({ key }) => key === chosenMessage.value);
    chosenMessage.value = flying[(at + 1) % flying.length]?.key ?? null;
  };
  return (
    <div
      class="bar actions"
      role="group"
      aria-label="actions"
      hidden={!isShown}
      onClick={() => (areFaultsOpen.value = true)}
    >
      {message === undefined ? (
        <ForNode scene={scene} controls={controls} />
      ) : (
        <ForMessage message={message} controls={controls} />
      )}
      <Keyed keyName="m" run={next} isOff={flying.length === 0}>
        {message === undefined ? 'a message' : 'next message'}
      </Keyed>
    </div>
  );
}

function ForNode({ scene, controls }: Props) {
  const index = Math.min(chosenNode.value, scene.nodes.length - 1);
  const chosen = scene.nodes[index] as SceneNode;
  const { name: node, status, isByzantine } = chosen;
  const [timeout, split] = [timeOut(chosen), scene.protocol === 'raft' ? splitVote(scene) : null];
  const power = status === 'down' ? 'restart' : 'crash';
  const pause = status === 'paused' ? 'resume' : 'pause';
  const isAlone = scene.nodes.length < 2;
  return (
    <>
      <b class="subject">{node}</b>
      <Keyed keyName="c" run={() => controls.act({ type: power, node })}>
        {power}
      </Keyed>
      <Keyed keyName="p" run={() => controls.act({ type: pause, node })} isOff={status === 'down'}>
        {pause}
      </Keyed>
      <Keyed keyName="e" run={() => controls.act(...timeout)} isOff={timeout.length === 0}>
        time out
      </Keyed>
      {split !== null && (
        <Keyed keyName="x" run={() => controls.act(...split)} isOff={split.length === 0}>
          split vote
        </Keyed>
      )}
      {controls.offersByzantine && (
        <Keyed
          keyName="b"
          run={() => controls.act({ type: 'byzantine', node })}
          isOff={isByzantine}
        >
          Byzantine
        </Keyed>
      )}
      <Keyed keyName="l" run={() => (isPickingLink.value = !isPickingLink.value)} isOff={isAlone}>
        {isPickingLink.value ? 'to which node?' : 'cut a link'}
      </Keyed>
      <Keyed keyName="s" run={() => controls.act(...movedAcross(scene, index))} isOff={isAlone}>
        {scene.cuts.length === 0 ? 'split off' : 'switch sides'}
      </Keyed>
      <Keyed keyName="h" run={() => controls.act(heal)} isOff={scene.cuts.length === 0}>
        heal
      </Keyed>
      {controls.takesRequests && <RequestField node={node} controls={controls} />}
    </>
  );
}

function RequestField({ node, controls }: { node: string; controls: Controls }) {
  const { requests } = controls;
  const text = !requests || requests.includes(command.value) ? command.value : (requests[0] ?? '');
  const isEmpty = text.trim() === '';
  const send = () => {
    if (isEmpty) return;
    controls.act({ type: 'request', node, command: text.trim() });
    // The next entry should look different.
    if (!requests) command.value = text.replace(/(?<= )\d+$/, (number) => `${Number(number) + 1}`);
  };
  return (
    <span class="request">
      {requests ? (
        <select
          aria-label="request"
          value={text}
          onChange={({ currentTarget }) => (command.value = currentTarget.value)}
        >
          {requests.map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      ) : (
        <input
          aria-label="request"
          placeholder="put x 1"
          value={text}
          onInput={({ currentTarget }) => (command.value = currentTarget.value)}
          onKeyDown={({ key }) => key === 'Enter' && send()}
        />
      )}
      <Keyed keyName="w" run={send} isOff={isEmpty}>
        send
      </Keyed>
    </span>
  );
}

function ForMessage({ message, controls }: { message: SceneMessage; controls: Controls }) {
  const event = message.identity ?? '';
  const act = (type: 'drop' | 'duplicate' | 'deliver' | 'hold') => () => {
    controls.act({ type, event });
    chosenMessage.value = null;
  };
  const isHeld = message.heldAt !== undefined;
  return (
    <>
      <b class="subject">{message.type}</b>
      <Keyed keyName="d" run={act('drop')}>
        drop
      </Keyed>
      {controls.isLive && (
        <Keyed keyName="o" run={act('hold')} isOff={isHeld}>
          hold
        </Keyed>
      )}
      <Keyed keyName="n" run={act('deliver')}>
        deliver now
      </Keyed>
      <Keyed keyName="u" run={act('duplicate')}>
        duplicate
      </Keyed>
      <Keyed keyName="Escape" run={() => (chosenMessage.value = null)}>
        leave it
      </Keyed>
    </>
  );
}
