/** Parts that the options of many protocols share. */
import { z } from 'zod';

export const milliseconds = z.number().positive().max(3_600_000);
