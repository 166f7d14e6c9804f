import { maxOverItems } from '../../../engine/text/collections.ts'
import { createUrlCodec } from '../../../engine/text/urlCodec.ts'
import {
  type AppliedStarvationRemedy,
  CLUSTER_SHARING_DURATION_s,
  SHARED_CLUSTER_FRAMEWORK_ARRIVALS,
  STARVATION_REMEDIES,
  type StarvationRemedy,
} from './workload.ts'

/** The playhead time and the remedies that the page shows. */
export interface ClusterSharingUrlState {
  readonly now_s: number
  /** The remedy for Hadoop's starvation that the user has selected but not applied. The chart previews its effect. */
  readonly tried: StarvationRemedy | undefined
  /** The applied remedies, in chronological order. */
  readonly applied: readonly AppliedStarvationRemedy[]
}

/** The page opens at a time when Hadoop is starving and no remedy has been applied. */
const DEFAULT_SHARING_URL_STATE: ClusterSharingUrlState = { now_s: 180, tried: 'refuse', applied: [] }
/** A remedy can be applied only after all frameworks have joined. */
export const EARLIEST_STARVATION_REMEDY_TIME_s = maxOverItems(SHARED_CLUSTER_FRAMEWORK_ARRIVALS, ({ at_s }) => at_s) + 1

const remedyOf = (word: string) => STARVATION_REMEDIES.find((remedy) => remedy === word)
const isTime = (text: string) => /^\d{1,3}$/.test(text) && Number(text) <= CLUSTER_SHARING_DURATION_s

/** Parses an untrusted URL path such as `200/quota/refuse@180`. Invalid parts are ignored. */
function parseSharingUrl(rest: string): ClusterSharingUrlState {
  if (rest === '') return DEFAULT_SHARING_URL_STATE
  const [time = '', tried = '', done = ''] = rest.split('/')
  const applied: AppliedStarvationRemedy[] = []
  for (const one of done.split(',').slice(0, STARVATION_REMEDIES.length)) {
    const [word = '', at = ''] = one.split('@')
    const remedy = remedyOf(word)
    const isNew = applied.every((other) => other.remedy !== remedy && other.at_s <= Number(at))
    if (remedy && isNew && isTime(at) && Number(at) >= EARLIEST_STARVATION_REMEDY_TIME_s)
      applied.push({ remedy, at_s: Number(at) })
  }
  return { now_s: isTime(time) ? Number(time) : DEFAULT_SHARING_URL_STATE.now_s, tried: remedyOf(tried), applied }
}

const formatSharingUrl = ({ now_s, tried, applied }: ClusterSharingUrlState): string =>
  `${now_s}/${tried ?? 'nothing'}/${formatAppliedRemedies(applied)}`.replace(/\/$/, '')

export const formatAppliedRemedies = (applied: readonly AppliedStarvationRemedy[]): string =>
  applied.map(({ remedy, at_s }) => `${remedy}@${at_s}`).join(',')

export const clusterSharingUrlCodec = createUrlCodec(
  (text) => ({ state: parseSharingUrl(text), errors: [] }),
  formatSharingUrl,
)
