/** The page: toolbar, overview, one or two space-time diagrams, inspector. */
import { useEffect, useRef } from 'preact/hooks';
import {
  active,
  goRows,
  isPlaying,
  lesson,
  notice,
  problem,
  pane,
  panes,
  speed,
} from './app-state.ts';
import { Banners, Violation } from './banner.tsx';
import { screenReaderText } from './describe-event.ts';
import { Help } from './help.tsx';
import { Inspector } from './inspector/inspector.tsx';
import { onKey } from './keys.ts';
import { LessonBar } from './lesson-bar.tsx';
import { isNarrating, readingMs } from './lesson-state.ts';
import { Overview } from './diagram/overview.tsx';
import type { TracePane } from './pane.ts';
import { SpaceTime } from './diagram/space-time.tsx';
import { SqlLanes } from './sql-lanes.tsx';
import { LiveStage } from './stage/live-stage.tsx';
import { isLive } from './stage/live-state.ts';
import { narrationMs } from './stage/narration.tsx';
import { isStageOpen } from './stage/playhead.ts';
import { TraceStage } from './stage/trace-stage.tsx';
import { Story } from './story.tsx';
import { Toolbar } from './toolbar.tsx';

export function App() {
  useEffect(() => {
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  usePlaying();

  const current = pane.value;
  if (current === null && isLive.value) return <LiveStage />;
  if (current === null) {
    return (
      <main class="empty">
        <h1>Schism</h1>
        {problem.value === null ? (
          <p>This page has no trace in it.</p>
        ) : (
          <p role="alert">{problem.value}</p>
        )}
      </main>
    );
  }
  if (isStageOpen.value) return <TraceStage pane={current} />;
  const phase = isNarrating.value ? 'telling' : '';
  return (
    <div class={`app ${lesson.value === null ? '' : 'teaching'} ${phase}`}>
      <Toolbar pane={current} />
      <main class="main">
        <Violation pane={current} />
        <Runs pane={current} />
        <Inspector />
      </main>
      <LiveRegions pane={current} />
      <Help />
    </div>
  );
}

/** Advances the cursor during playback, and stops at a lesson's pauses. */
function usePlaying(): void {
  const step = pane.value?.step.value ?? 0;
  const begun = useRef<number | null>(null);
  useEffect(() => {
    if (!isPlaying.value) {
      begun.current = null;
      return;
    }
    begun.current ??= step;
    const reading = narrationMs(step) ?? readingMs(step);
    if (reading === null && step !== begun.current) {
      isPlaying.value = false;
      return;
    }
    const next = () => {
      goRows(1);
      if (pane.value?.step.value === step) isPlaying.value = false;
    };
    const timer = setTimeout(next, Math.max(reading ?? 0, 1000 / speed.value));
    return () => clearTimeout(timer);
  }, [isPlaying.value, step]);
}

function Runs({ pane: current }: { pane: TracePane }) {
  return (
    <div class="runs">
      <LessonBar />
      <Story pane={current} />
      <SqlLanes pane={current} />
      <Banners pane={current} />
      {!isNarrating.value && <Overview pane={current} />}
      <div class="pair">
        {panes.value.map((one, number) => (
          <section
            key={one.name + number}
            class={`run ${number === active.value ? 'active' : ''}`}
            aria-label={one.name}
          >
            {panes.value.length > 1 && <h2>{one.name}</h2>}
            <SpaceTime pane={one} number={number} />
          </section>
        ))}
      </div>
    </div>
  );
}

/** Live regions for screen readers: the current step and the status message. */
function LiveRegions({ pane: current }: { pane: TracePane }) {
  const { event } = current;
  return (
    <>
      <p class="sr" aria-live="polite" id="spoken">
        {event === null ? 'before the first event' : screenReaderText(current, event)}
      </p>
      {notice.value !== '' && (
        <p class="notice" role="status">
          <span>{notice.value}</span>
          <button type="button" aria-label="close" onClick={() => (notice.value = '')}>
            ✕
          </button>
        </p>
      )}
    </>
  );
}
