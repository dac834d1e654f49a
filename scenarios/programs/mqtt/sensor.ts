/** A sensor that publishes its measurements with acknowledged delivery (QoS 1). */
import mqtt from 'mqtt';
import { observe } from 'schism/observe';

const client = mqtt.connect('mqtt://broker', { reconnectPeriod: 100 });
client.on('error', () => {});

for (let number = 1; ; number++) {
  client.publish('temperature', `value ${number}`, { qos: 1 }, (error) => {
    // The client will not send this message any more.
    if (error) observe({ gaveUp: number });
  });
  await new Promise((done) => setTimeout(done, 20));
}
