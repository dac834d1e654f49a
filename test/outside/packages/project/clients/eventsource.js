import { EventSource } from 'eventsource';
import { report } from '../work.js';

new EventSource('http://server').onmessage = ({ lastEventId, data }) =>
  setTimeout(report, 1, Number(lastEventId), JSON.parse(data));
