/** Links of 0.7.0 give their runs. In both, a message crosses a link that is cut after it left. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { answerLive } from '../../sim/report/viewer/live/answer.ts';
import { parseLink } from '../../sim/report/viewer/live/parse-link.ts';
import type { Link } from '../../sim/report/viewer/live/request.ts';
import { cli } from '../cli/harness.ts';

const { link, run, solution } = JSON.parse(
  readFileSync(new URL('links.json', import.meta.url), 'utf8'),
) as { link: string; run: { events: number; hash: string }; solution: string };

test('a link of the live page gives the same events', () => {
  const recording = parseLink(link) as Required<Link>;
  answerLive({ type: 'begin', setup: recording.setup, recording }, '0.7.0');
  expect(answerLive({ type: 'save' }, '0.7.0')).toMatchObject(run);
});

test('a solution still solves its challenge', async () => {
  const lesson = 'scenarios/lessons/vote-forgotten.yaml';
  const { out } = await cli(['view', '--lessons', lesson, '--solution', solution]);
  expect(out).toContain('solved with 6 of 6 actions');
});
