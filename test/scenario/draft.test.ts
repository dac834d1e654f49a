/** A scenario is a value. Its text is written late, and reads back as that value. */
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { changed, subject, tryChanged, withFields } from '../../sim/load/run/index.ts';
import { sourceOf } from '../../sim/load/run/reopen.ts';
import { Draft, removing, setting } from '../../sim/scenario/index.ts';
import { slow } from '../helpers/slow.ts';

const text = '# Mine\nprotocol: raft # the usual\ncluster_config: { nodes: 3 }\nduration: 1s\n';

test('edits keep comments and layout, and leave the original as it is', () => {
  const draft = Draft.of(text);
  const other = draft.with(setting({ nodes: 5 }, 'cluster_config')).with(removing('duration'));
  expect(other.text).toBe('# Mine\nprotocol: raft # the usual\ncluster_config: { nodes: 5 }\n');
  expect([draft.text, draft.at('cluster_config', 'nodes')]).toEqual([text, 3]);
});

slow('the text reads back as the value, also with anchors and unusual characters', () => {
  const path = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 3 });
  const odd = fc.constantFrom(undefined, '“a”', '\u007f', '\ufffd', '1.10', 'a\n b');
  const value = fc.oneof(odd, fc.string({ unit: 'binary' }), fc.array(fc.integer()));
  const origin = fc.constantFrom<string | object>('a: &x { c: 1 }\nb: *x\n', text, { a: 1 });
  const holds = fc.property(origin, fc.array(fc.record({ path, value })), (given, edits) => {
    const draft = Draft.of(given).with(edits);
    expect(Draft.of(draft.text).data).toEqual(draft.data);
  });
  fc.assert(holds, { seed: 1, numRuns: 100 });
});

test('a subject writes no text until it is saved or sent to a thread', () => {
  const written = vi.spyOn(Draft.prototype, 'text', 'get');
  onTestFinished(() => written.mockRestore());
  const first = subject({ protocol: 'raft', cluster_config: { nodes: 3 } });
  const source = sourceOf(withFields(first, changed(first, setting({ duration: '2s' }))));
  expect(written).not.toHaveBeenCalled();
  expect(structuredClone(source).text).toContain('duration: 2s');
});

test('the text decides for a subject that a user has spread', () => {
  const first = subject(text);
  expect({ ...first }.text).toContain('# Mine');
  const own = Object.freeze({ ...first, text: text.replace('3', '5') });
  expect(changed(withFields(own, {}), removing('duration')).scenario.cluster_config.nodes).toBe(5);
  expect(tryChanged(own, setting({ duration: 'long' }))).toBeNull();
});
