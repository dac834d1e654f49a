/** What `replay` says of the corrected bugs of a module that builds on a built-in protocol. */
import { expect, test } from 'vitest';
import { raftEntry } from '../../protocols/raft/entry.ts';
import { raft } from '../../protocols/raft/index.ts';
import { paperRules } from '../../protocols/raft/rules.ts';
import { asUndoneIn, unrestoredText } from '../../sim/cli/replay/corrections.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { entryOf } from '../../sim/load/registry/module-entry.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import type { TraceHeader } from '../../sim/trace/index.ts';

const header = { protocol: 'raft', engine: '0.12.0' } as TraceHeader;
const textFor = (entry: ProtocolEntry): string | null =>
  unrestoredText(header, asUndoneIn(entry, entry.corrections ?? []));

test('a module is told of the bugs that a mutant restores only in the built-in Raft', () => {
  const own = entryOf('./own.mjs', { protocol: raft(paperRules) }, catalogue) as ProtocolEntry;
  const bug = 'The refusal of a heartbeat from an earlier term';
  expect(textFor(own)).toContain(bug);
  expect(textFor(raftEntry)).not.toContain(bug);
});
