/** The guarantee of acknowledged delivery, as long as the client is open. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'a message is sent until the broker has it': ({ sensor: [sensor] = [] }) =>
    sensor === undefined ||
    !('gaveUp' in sensor) ||
    `the client gives up message ${sensor['gaveUp']}`,
};
