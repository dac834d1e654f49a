/** A lesson's text arrives as it was typed, or its line is named with the remedy. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { subject } from '../../sim/frontends/property/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { cutTextWarnings, loadScenario } from '../../sim/scenario/index.ts';

const lessonWith = ({
  say = 'A vote',
  title = 'Votes',
  choices = '[Yes, No]',
}): string => `protocol: raft
seed: 1 #1
cluster_config: { nodes: 3 }
lesson:
  title: ${title}
  question: Who wins?
  choices: ${choices}
  level: intro
  beats:
    - when: leader elected
      say: ${say}
`;

function read(parts: Parameters<typeof lessonWith>[0]) {
  const text = lessonWith(parts);
  const loaded = loadScenario(text, { file: 'a.yaml', catalogue });
  if (!loaded.ok) return { said: loaded.problems.map(({ message }) => message).join('\n') };
  return { lesson: loaded.scenario.lesson, said: cutTextWarnings(text, 'a.yaml').join('\n') };
}

test.each([
  [{ say: 'Vote #2 arrives' }, /^a.yaml:11: # begins a comment, .* "Vote"; put it between quotes$/],
  [{ say: 'Vote  #2 arrives' }, /^a.yaml:11: .* "Vote"/],
  [{ say: '! marks a fault' }, /^a.yaml:11: ! begins a tag, .* "marks a fault"/],
  [{ title: 'Lecture #3' }, /^a.yaml:5: .* "Lecture"/],
  [{ choices: '\n    - Server #1\n    - 2 #votes' }, /^a.yaml:8: .* "Server".*\na.yaml:9: .* "2"/],
  [{ say: '&c arrives' }, /^a.yaml:11: & begins an anchor, .* "arrives"/],
  [{ say: 'Vote # shorten this' }, /^$/],
  [{ say: "'Vote #2 arrives' #check" }, /^$/],
  [{ title: '&title Votes', say: '*title' }, /^$/],
])('%j has the warning %s', (parts, warning) => {
  const { lesson, said } = read(parts);
  expect(lesson).toBeDefined();
  expect(said).toMatch(warning);
});

test('the subject of a property has the warning too', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  subject(lessonWith({ say: 'Vote #2 arrives' }));
  expect(warn.mock.calls.join()).toContain(':11: # begins a comment');
});

const CAPTIONS = [
  'Note: n1 is down',
  'Look:',
  '"Yes", it says',
  '*one* vote',
  '*one*',
  '[1] shows it',
  '[1]',
  '> a quote',
  '`n1` wins',
  '!important one',
  '{leader} wins',
  '#1 wins',
  '- one',
];
const CHOICES = ['[Server #1, Server #2]', '[Yes: n1, No]', '\n    - Yes: n1\n    - No'];

test.each([...CAPTIONS.map((say) => ({ say })), ...CHOICES.map((choices) => ({ choices }))])(
  '%j is refused with the remedy',
  (parts) => expect(read(parts)).toEqual({ said: expect.stringMatching(/between quotes$/) }),
);

test.each(CAPTIONS)('with quotes, the caption %s is whole', (say) => {
  expect(read({ say: JSON.stringify(say) })).toMatchObject({
    lesson: { beats: [{ say }] },
    said: '',
  });
});

test('other mistakes do not get that remedy', () => {
  for (const parts of [{ say: '' }, { choices: '[Yes, No' }]) {
    expect(read(parts)).toEqual({ said: expect.not.stringContaining('quotes') });
  }
});

test('numbers and booleans are texts, as typed', () => {
  const { lesson } = read({ title: '1.10', say: '42', choices: '[1, 02, True, false]' });
  const choices = ['1', '02', 'True', 'false'];
  expect(lesson).toMatchObject({ title: '1.10', choices, beats: [{ say: '42' }] });
});
