/** Writes a run as a lesson whose captions are empty. */
import { Draft, removing, setting, writeYaml } from '../../../scenario/index.ts';
import { runScenario } from '../../../trace/index.ts';
import type { OutlineBeat } from '../model/outline.ts';
import { prepareText } from './engine.ts';
import type { LessonAnswer, LessonRequest } from './request.ts';

const HEADING = `# Write a caption after each "say", and delete the beats that you do not need.
# To open it: schism view --lessons lesson.yaml
`;
const ANOTHER_RUN =
  'The scenario alone does not repeat this run, so it cannot become a lesson. ' +
  'Open the trace that "schism shrink" makes of it.';

export function lessonFile({ text, seed, beats, ending }: LessonRequest): LessonAnswer {
  const draft = Draft.of(text).with([...removing('lesson'), ...setting({ seed })]);
  const scenario = writeYaml(draft.data as object);
  if (ending !== null) {
    const prepared = prepareText(scenario, 'lesson.yaml', seed);
    if (typeof prepared === 'string') return { type: 'failed', problem: prepared };
    const { events, violation } = runScenario(prepared);
    if (events !== ending.events || violation?.invariant !== ending.invariant) {
      return { type: 'failed', problem: ANOTHER_RUN };
    }
  }
  const lesson = writeYaml({ lesson: { title: draft.at('name') ?? 'A lesson', level: 'core' } });
  const narration = beats.length === 0 ? '' : `  beats:\n${beats.map(beatText).join('')}`;
  return { type: 'lesson', text: HEADING + scenario + lesson + narration };
}

function beatText({ event, note }: OutlineBeat): string {
  const comment = note.replaceAll(/[\s\p{Cc}]+/gu, ' ');
  return `    # ${comment}\n    - when: event ${event}\n      say: ''\n`;
}
