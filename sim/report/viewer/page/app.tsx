/** The page: the heading, one list of steps, and a picture of the selected step. */
import { useEffect, useRef } from 'preact/hooks';
import { active, isPlaying, notice, problem, pane, panes, speed } from './app-state.ts';
import { Banners } from './banner.tsx';
import { Brand } from './brand.tsx';
import { CourseLinks } from './course-links.tsx';
import { screenReaderText } from '../model/describe-event.ts';
import { Help } from './help.tsx';
import { Inspector } from './inspector/inspector.tsx';
import { onKey } from './keys.ts';
import { LessonBar } from './lesson-bar.tsx';
import { isNarrating, readingMs } from './lesson-state.ts';
import { Overview } from './diagram/overview.tsx';
import type { TracePane } from './pane.ts';
import { SpaceTime } from './diagram/space-time.tsx';
import { Picture } from './picture/picture.tsx';
import { RuleLine } from './rule-line.tsx';
import { LiveStage } from './stage/live-stage.tsx';
import { isLive } from './stage/live-state.ts';
import { narrationMs } from './stage/narration.tsx';
import { isStageOpen } from './stage/playhead.ts';
import { TraceStage } from './stage/trace-stage.tsx';
import { chooseList, currentRow, hasStory, isStoryShown, move } from './story-state.ts';
import { Story } from './story.tsx';
import { Tabs } from './tabs.tsx';
import { Origin, Title } from './title.tsx';
import { countText, More, Steps } from './toolbar.tsx';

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
  return (
    <div class={`app ${isNarrating.value ? 'telling' : ''}`}>
      <header>
        <div class="masthead">
          <Brand />
          <CourseLinks />
          <Origin pane={current} />
          <More pane={current} />
        </div>
        <Title pane={current} />
      </header>
      <main class="main">
        <List pane={current} />
        <section class="inspector" aria-label="the selected step">
          <Picture pane={current} />
          <Inspector pane={current} />
        </section>
        <SpokenStep pane={current} />
      </main>
      <Notice />
      <Help />
    </div>
  );
}

/** Advances the cursor during playback, and stops at a lesson's pauses. */
function usePlaying(): void {
  const step = pane.value?.step.value ?? 0;
  const row = currentRow.value;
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
      move(1);
      if (pane.value?.step.value === step && currentRow.value === row) isPlaying.value = false;
    };
    const timer = setTimeout(next, Math.max(reading ?? 0, 1000 / speed.value));
    return () => clearTimeout(timer);
  }, [isPlaying.value, step, row]);
}

function List({ pane: current }: { pane: TracePane }) {
  const shown = isStoryShown.value ? 'story' : 'all events';
  return (
    <div class="runs">
      <RuleLine />
      <LessonBar />
      <div class="strip">
        {hasStory.value && (
          <Tabs label="list" names={['story', 'all events']} shown={shown} choose={chooseList} />
        )}
        <span class="count" aria-live="polite">
          {shown !== 'story' && !isNarrating.value && countText(current)}
        </span>
        <Steps pane={current} />
      </div>
      <Banners pane={current} />
      {shown === 'story' ? <Story pane={current} /> : <Events pane={current} />}
    </div>
  );
}

function Events({ pane: current }: { pane: TracePane }) {
  return (
    <>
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
    </>
  );
}

/** The current step, for screen readers. */
function SpokenStep({ pane: { event, store } }: { pane: TracePane }) {
  return (
    <p class="sr" aria-live="polite" id="spoken">
      {event === null ? 'before the first event' : screenReaderText(store, event)}
    </p>
  );
}

function Notice() {
  if (notice.value === '') return null;
  return (
    <p class="notice banner closable" role="status">
      <span>{notice.value}</span>
      <button type="button" aria-label="close" onClick={() => (notice.value = '')}>
        ✕
      </button>
    </p>
  );
}
