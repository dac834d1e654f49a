/** A live cluster on the stage: its advice, the timeline and saving. */
import { computed } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import type { Moment } from '../../live/request.ts';
import { save } from '../actions.ts';
import { lesson } from '../app-state.ts';
import { Keyed } from './action-bar.tsx';
import { challengeParts } from './challenge.tsx';
import { explain } from './explain.ts';
import { LiveSetup } from './live-setup.tsx';
import { act, breakable, isFrozen, isSearching, liveClock, moment } from './live-state.ts';
import {
  challenge,
  pace,
  recorded,
  remark,
  replaced,
  seek,
  setup,
  slowdowns,
  undoSetup,
  waiting,
} from './live-state.ts';
import { SaveLesson } from './save-lesson.tsx';
import { areFaultsOpen, type Controls } from './selection.ts';
import { Stage } from './stage.tsx';

const NO_FOCUS = new Set<string>();
/** How far the left arrow goes back, in seconds as the class sees them. */
const BACK_S = 2;

const controls: Omit<Controls, 'offersByzantine'> = {
  act,
  freeze: () => void (isFrozen.value = true),
  isLive: true,
  takesRequests: true,
};

const isSettled = computed(() => isFrozen.value && waiting.value === 0 && !isSearching.value);

export function LiveStage() {
  // A challenge is solved with faults.
  useLayoutEffect(() => {
    areFaultsOpen.value = challenge.value !== null;
    return () => void (areFaultsOpen.value = false);
  }, [challenge.value]);
  const shown = moment.value;
  if (shown === null) return <p class="empty">{remark.value}</p>;
  const parts = challengeParts();
  const advice = parts === null ? adviceFor(shown) : null;
  // A challenge leaves out the leader's indexes if its lesson does, because nothing explains them.
  const hidesIndexes = parts !== null && lesson.value?.hide.includes('indexes') === true;
  return (
    <Stage
      scene={hidesIndexes ? { ...shown.scene, progress: [] } : shown.scene}
      clock={liveClock}
      controls={{
        ...controls,
        offersByzantine: challenge.value?.byzantine !== 0,
        requests: challenge.value?.requests,
      }}
      focus={NO_FOCUS}
      header={parts?.header ?? <LiveSetup />}
      menu={<Saving />}
      narration={parts?.narration}
      caption={remark.value === '' ? advice : remark.value}
      timeline={<Timeline shown={shown} />}
      isSettled={isSettled.value}
    />
  );
}

function adviceFor({ scene, nowUs, endUs }: Moment): string {
  if (scene.violation !== null) return 'A lamp is red. Press "why" to see how that came about.';
  if (nowUs < endUs) return 'This is the past. An action here starts a different future.';
  const off = breakable.value.find(({ id }) => id === setup.value.mutant);
  if (off !== undefined) return `${off.description} Can you turn a lamp red?`;
  return 'Click a node, a link or a message. Drag across the ring to partition it.';
}

async function download(kind: 'trace' | 'scenario'): Promise<void> {
  const done = await recorded();
  if (done === null) return;
  const name = kind === 'trace' ? 'live.msgpack' : 'live.yaml';
  save(name, kind === 'trace' ? done.bytes : (done.yaml ?? ''));
  const command = kind === 'trace' ? 'replay' : 'run';
  remark.value = `Saved ${done.events} events, hash ${done.hash}: schism ${command} ${name}`;
}

function Saving() {
  return (
    <>
      <Keyed keyName="t" run={() => void download('trace')}>
        save trace
      </Keyed>
      <Keyed keyName="y" run={() => void download('scenario')}>
        save scenario
      </Keyed>
      <SaveLesson pane={null} />
    </>
  );
}

/** Hundredths of a second change seldom enough to be read. */
const timeText = computed(() => `${(liveClock.value / 1_000_000).toFixed(2)} s`);

function Timeline({ shown }: { shown: Moment }) {
  const { nowUs, nextUs, endUs, marks } = shown;
  const slowdown = slowdowns[pace.value] ?? 1;
  const change = (by: number) => () => {
    pace.value = Math.max(0, Math.min(slowdowns.length - 1, pace.value + by));
  };
  const hasEnded = shown.scene.violation !== null;
  const toggle = () => void ([isFrozen.value, remark.value] = [!isFrozen.value, '']);
  const step = () => void seek(Math.max(nextUs, nowUs + 1));
  return (
    <div class="bar" role="group" aria-label="timeline">
      <Keyed keyName=" " id="play" run={toggle} isOff={hasEnded} isPrimary={!hasEnded}>
        {isFrozen.value ? 'run' : 'freeze'}
      </Keyed>
      <button type="button" data-key="-" aria-label="slower" onClick={change(-1)}>
        −
      </button>
      <span class="speed">{slowdown === 1 ? 'real time' : `${slowdown}× slower`}</span>
      <button type="button" data-key="+" aria-label="faster" onClick={change(1)}>
        +
      </button>
      <Keyed keyName="ArrowLeft" run={() => void seek(liveClock.value - (BACK_S * 1e6) / slowdown)}>
        back
      </Keyed>
      <Keyed keyName="ArrowRight" run={step} isOff={hasEnded || nextUs === Infinity}>
        step
      </Keyed>
      {hasEnded && (
        <Keyed keyName="g" id="why" run={() => void explain()} isOff={isSearching.value} isPrimary>
          why
        </Keyed>
      )}
      {replaced.value !== null && shown.past.length === 0 && (
        <Keyed keyName="z" run={() => void undoSetup()}>
          undo
        </Keyed>
      )}
      <span class="timeline">
        {[...new Set(marks)].map((atUs) => (
          <i key={atUs} style={{ left: `${(100 * atUs) / Math.max(1, endUs)}%` }} />
        ))}
        <input
          type="range"
          aria-label="time"
          aria-valuetext={`${Math.round(nowUs / 1000)} ms`}
          max={Math.ceil(endUs / 1000)}
          value={Math.ceil(nowUs / 1000)}
          onInput={({ currentTarget }) => void seek(1000 * currentTarget.valueAsNumber)}
        />
      </span>
      <span class="time">{timeText}</span>
    </div>
  );
}
