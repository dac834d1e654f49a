/** `Temporal.Now` on the program's simulated wall clock, in UTC. */
/// <reference lib="esnext.temporal" />
import { simulatedDate } from './date.ts';

type Zone = Temporal.TimeZoneLike;

const instant = () => Temporal.Instant.fromEpochMilliseconds(simulatedDate.now());
const zonedDateTimeISO = (zone: Zone = 'UTC') => instant().toZonedDateTimeISO(zone);

/** Node can be built without it, as conda-forge's is. A program then lacks it too. */
export const hasTemporal = typeof Temporal !== 'undefined';

const now = {
  instant,
  zonedDateTimeISO,
  timeZoneId: () => 'UTC',
  plainDateTimeISO: (zone?: Zone) => zonedDateTimeISO(zone).toPlainDateTime(),
  plainDateISO: (zone?: Zone) => zonedDateTimeISO(zone).toPlainDate(),
  plainTimeISO: (zone?: Zone) => zonedDateTimeISO(zone).toPlainTime(),
};
if (hasTemporal) Object.assign(Temporal.Now, now);
