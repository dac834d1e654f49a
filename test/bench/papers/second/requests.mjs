/** Serves a register from a log of client requests. */

export const positionOf = (log, { client, sequence }) =>
  log.findIndex(({ request }) => request?.client === client && request.sequence === sequence);

/** Answers the request at a committed position. A read returns the last put before it. */
export function answer(log, at, effects) {
  const { request } = log[at];
  if (request === null) return;
  const { type, key } = request.command;
  const writes = (entry, i) =>
    i < at && entry.request?.command.type === 'put' && entry.request.command.key === key;
  const value = type === 'get' ? (log.findLast(writes)?.request.command.value ?? null) : null;
  effects.respond(request, { type: 'ok', value });
}
