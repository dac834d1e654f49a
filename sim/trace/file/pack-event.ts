/**
 * Writes an event field by field, in the order of the format. Half of a trace's bytes are these
 * names, so they are encoded once. The bytes are those of any other object with the same fields.
 */
import type { Change, Patch, TracedSend, TraceEvent } from '../format.ts';
import { namesOf, type Packer } from './packer.ts';

// prettier-ignore
const name = namesOf([
  'index', 'at', 'kind', 'actor', 'from', 'stem', 'words', 'content', 'nth', 'lost', 'cause',
  'previous', 'payload', 'fault', 'sends', 'logs', 'outcomes', 'changes', 'invoked', 'draws',
  'violation', 'to', 'type', 'dropped', 'node', 'patches', 'op', 'path', 'value', 'before',
]);

export function packEvent(packer: Packer, event: TraceEvent): void {
  packer.field(name.index, event.index);
  packer.field(name.at, event.at);
  packer.field(name.kind, event.kind);
  packer.field(name.actor, event.actor);
  packer.field(name.from, event.from);
  packer.field(name.stem, event.stem);
  packer.field(name.words, event.words);
  packer.field(name.content, event.content);
  packer.field(name.nth, event.nth);
  packer.field(name.lost, event.lost);
  packer.field(name.cause, event.cause);
  packer.field(name.previous, event.previous);
  packer.field(name.payload, event.payload);
  packer.field(name.fault, event.fault);
  packer.list(name.sends, event.sends, packSend);
  packer.field(name.logs, event.logs);
  packer.field(name.outcomes, event.outcomes);
  packer.list(name.changes, event.changes, packChange);
  packer.field(name.invoked, event.invoked);
  packer.field(name.draws, event.draws);
  packer.field(name.violation, event.violation);
}

function packSend(packer: Packer, send: TracedSend): void {
  packer.field(name.from, send.from);
  packer.field(name.to, send.to);
  packer.field(name.type, send.type);
  packer.field(name.content, send.content);
  packer.field(name.dropped, send.dropped);
}

function packChange(packer: Packer, change: Change): void {
  packer.field(name.node, change.node);
  packer.list(name.patches, change.patches, packPatch);
}

function packPatch(packer: Packer, patch: Patch): void {
  packer.field(name.op, patch.op);
  packer.field(name.path, patch.path);
  packer.field(name.value, patch.value);
  packer.field(name.before, patch.before);
}
