import { Log, MemoryStore } from '@logux/core';

/** A log that keeps all actions. Logux drops those that have no reason. */
export function createLog(nodeId) {
  const log = new Log({ nodeId, store: new MemoryStore() });
  log.on('preadd', (_action, meta) => (meta.reasons = ['notes']));
  return log;
}
