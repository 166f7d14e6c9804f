import { SCHEDULER_LOAD_NAMES, type SchedulerLoadName } from '../../../../experiments/mesos/schedulerWorkloads.ts'

/** The workload and the playhead time that the page shows. */
export interface SchedulersUrlState {
  readonly load: SchedulerLoadName
  readonly now_us: number
}

/** No run of these pages lasts longer than this, in seconds. */
const MAX_TIME_s = 1000

/**
 * Parses an untrusted URL path such as `bursts/10`. An invalid workload becomes `bursts`, and an invalid time becomes
 * 0.
 */
export function parseSchedulersUrl(rest: string): {
  readonly place: SchedulersUrlState
  readonly faults: readonly string[]
} {
  const [word = '', time = ''] = rest.split('/')
  const load = SCHEDULER_LOAD_NAMES.find((name) => name === word)
  const now_us = parseSchedulersTime(time)
  return {
    place: { load: load ?? 'bursts', now_us: now_us ?? 0 },
    faults: [
      ...(load === undefined && word !== '' ? [`“${word.slice(0, 30)}” is not a workload on this page.`] : []),
      ...(now_us !== undefined ? [] : [`“${time.slice(0, 30)}” is not a valid time.`]),
    ],
  }
}

/** Parses a time in seconds and returns it in microseconds. Returns undefined if it is out of range. */
export function parseSchedulersTime(text: string): number | undefined {
  const now_s = Number(text)
  return now_s >= 0 && now_s <= MAX_TIME_s ? Math.round(now_s * 1e6) : undefined
}

export const formatSchedulersUrl = ({ load, now_us }: SchedulersUrlState): string => `${load}/${now_us / 1e6}`
