import { EventSource } from 'eventsource';
import { report } from '../work.js';

// The timer with which it reconnects does not keep the process alive.
setInterval(() => {}, 60_000);

new EventSource('http://server').onmessage = ({ lastEventId, data }) =>
  setTimeout(report, 1, Number(lastEventId), JSON.parse(data));
