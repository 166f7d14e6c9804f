import type { Microseconds } from '../../engine/kernel/time.ts'

/** A run that ends within this time is measured in milliseconds. */
const MAX_SHORT_RUN_us = 2e6

/** The unit depends on the whole run, so that it does not change while the clock runs. */
export const formatClockTime = (time_us: Microseconds, end_us: Microseconds): string =>
  end_us < MAX_SHORT_RUN_us ? `${Math.floor(time_us / 1e3)} ms` : `${(time_us / 1e6).toFixed(1)} s`
