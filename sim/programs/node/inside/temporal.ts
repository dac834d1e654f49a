/** `Temporal.Now` on the program's simulated wall clock, in UTC. */
/// <reference lib="esnext.temporal" />
import { simulatedDate } from './date.ts';

type Zone = Temporal.TimeZoneLike;

const instant = () => Temporal.Instant.fromEpochMilliseconds(simulatedDate.now());
const zonedDateTimeISO = (zone: Zone = 'UTC') => instant().toZonedDateTimeISO(zone);

Object.assign(Temporal.Now, {
  instant,
  zonedDateTimeISO,
  timeZoneId: () => 'UTC',
  plainDateTimeISO: (zone?: Zone) => zonedDateTimeISO(zone).toPlainDateTime(),
  plainDateISO: (zone?: Zone) => zonedDateTimeISO(zone).toPlainDate(),
  plainTimeISO: (zone?: Zone) => zonedDateTimeISO(zone).toPlainTime(),
});
