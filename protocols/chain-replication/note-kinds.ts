/** The decisions that chain replication tells. */
import type { NoteKinds } from '../../sim/engine/index.ts';

export const notes = {
  remove: 'The master removes a silent server.',
  rejoin: 'A server erases its history, to copy that of the tail.',
  drain: 'A tail stops acknowledging updates, so that a joining server catches up.',
  extend: 'The master makes a joining server the tail.',
  'new-head': 'A server becomes the head.',
  'new-tail': 'A server becomes the tail.',
  fenced: 'A server ignores updates of another epoch.',
  'local-read': 'A tail answers a read without asking the master.',
  'confirmed-read': 'A tail answers a read that the master has confirmed.',
  'unconfirmed-read': 'A tail gives up a read that the master has not confirmed.',
} satisfies NoteKinds;
