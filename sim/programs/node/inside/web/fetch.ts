/** fetch, WebSocket and their classes, from undici, which Node also uses. */
import {
  Agent,
  CloseEvent,
  ErrorEvent,
  EventSource,
  FormData,
  Headers,
  MessageEvent,
  Request,
  Response,
  WebSocket,
  fetch as realFetch,
} from 'undici';
import { running, runtime } from '../../runtime.ts';

/** Each program has a pool of connections of its own. */
function ownAgent(): Agent {
  const { agents, globals } = running().own;
  // This is where `setGlobalDispatcher` of the program's own undici stores a dispatcher.
  const chosen = globals[Symbol.for('undici.globalDispatcher.2')];
  const known = (chosen ?? agents.get('fetch')) as Agent | undefined;
  const agent = known ?? new Agent();
  agents.set('fetch', agent);
  return agent;
}

type Fetch = typeof realFetch;
const fetch: Fetch = (input, init) => {
  runtime.onFetch?.(input);
  const response = realFetch(input, { dispatcher: ownAgent(), ...init });
  running().own.onFetch?.(response);
  return response;
};

class OwnWebSocket extends WebSocket {
  constructor(url: string | URL, given?: string | string[] | object) {
    const options =
      typeof given === 'object' && !Array.isArray(given)
        ? given
        : given === undefined
          ? {}
          : { protocols: given };
    super(url, { dispatcher: ownAgent(), ...options });
  }
}

class OwnEventSource extends EventSource {
  constructor(url: string | URL, options?: object) {
    super(url, { dispatcher: ownAgent(), ...options });
  }
}

export const webClient = {
  fetch,
  CloseEvent,
  ErrorEvent,
  EventSource: OwnEventSource,
  FormData,
  Headers,
  MessageEvent,
  Request,
  Response,
  WebSocket: OwnWebSocket,
};
