import { type Applied, END_s, EVENTS, REMEDIES, type Remedy } from './load.ts'

/** The playhead time and the remedies that the page shows. */
export interface Place {
  readonly now_s: number
  /** The remedy that is previewed from the playhead on. */
  readonly tried: Remedy | undefined
  /** The applied remedies, in chronological order. */
  readonly applied: readonly Applied[]
}

/** The page opens at a time when Hadoop is starving and no remedy has been applied. */
export const FIRST_PLACE: Place = { now_s: 180, tried: 'refuse', applied: [] }
/** A remedy can be applied only after all frameworks have joined. */
export const EARLIEST_s = Math.max(...EVENTS.map(({ at_s }) => at_s)) + 1

const remedyOf = (word: string) => REMEDIES.find((one) => one === word)
const isTime = (text: string) => /^\d{1,3}$/.test(text) && Number(text) <= END_s

/** Parses an untrusted URL path such as `200/quota/refuse@180`. Invalid parts are ignored. */
export function readPlace(rest: string): Place {
  if (rest === '') return FIRST_PLACE
  const [time = '', tried = '', done = ''] = rest.split('/')
  const applied: Applied[] = []
  for (const one of done.split(',').slice(0, REMEDIES.length)) {
    const [word = '', at = ''] = one.split('@')
    const remedy = remedyOf(word)
    const isNew = applied.every((other) => other.remedy !== remedy && other.at_s <= Number(at))
    if (remedy && isNew && isTime(at) && Number(at) >= EARLIEST_s) applied.push({ remedy, at_s: Number(at) })
  }
  return { now_s: isTime(time) ? Number(time) : FIRST_PLACE.now_s, tried: remedyOf(tried), applied }
}

export const formatPlace = ({ now_s, tried, applied }: Place): string =>
  `${now_s}/${tried ?? 'nothing'}/${formatApplied(applied)}`.replace(/\/$/, '')

export const formatApplied = (applied: readonly Applied[]): string =>
  applied.map(({ remedy, at_s }) => `${remedy}@${at_s}`).join(',')
