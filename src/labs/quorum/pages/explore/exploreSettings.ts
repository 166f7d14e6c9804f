import { QUORUM_METRICS, type QuorumMetricId, type QuorumSystemParameters } from './metrics.ts'

/** The largest N. Up to `listed`, the page lists every quorum. For larger N, it uses the formula. */
export const EXPLORE_N_LIMITS = { most: 100, listed: 7 } as const

/** The state of the Explore page: a quorum system, and the metric shown in the table. */
export interface QuorumExploreSettings extends QuorumSystemParameters {
  readonly figure: QuorumMetricId
}

/** The quorum system from the lecture. */
export const DEFAULT_EXPLORE_SETTINGS: QuorumExploreSettings = { n: 3, w: 2, r: 2, lost: 0, p: 0.01, figure: 'stale' }

/**
 * Returns the settings with different sizes. W and R are limited to N, and the number of lost disks is limited to W.
 */
export function withExploreSizes(
  settings: QuorumExploreSettings,
  sizes: Partial<QuorumSystemParameters>,
): QuorumExploreSettings {
  const { n, w, r, lost, p } = { ...settings, ...sizes }
  const [acks, answers] = [Math.min(w, n), Math.min(r, n)]
  return { ...settings, n, w: acks, r: answers, lost: Math.min(lost, acks), p }
}

/** Formats the settings for the URL: `n=3&w=2&r=2&p=0.01&lost=0&show=stale`. */
export function formatExploreSettings({ n, w, r, p, lost, figure }: QuorumExploreSettings): string {
  return `n=${n}&w=${w}&r=${r}&p=${p}&lost=${lost}&show=${figure}`
}

/** The valid settings from a URL, and its errors. */
export interface ParsedExploreSettings {
  readonly settings: QuorumExploreSettings
  /** Error messages for a notice. Empty if the URL is valid. */
  readonly faults: readonly string[]
}

/** The label of each URL parameter in error messages. */
const SETTING_LABELS = { n: 'N', w: 'W', r: 'R', lost: 'The number of lost disks', p: 'The failure chance' } as const

/**
 * Parses the settings from an untrusted URL. Each invalid value is replaced by its default, limited to the valid range.
 */
export function parseExploreSettings(rest: string): ParsedExploreSettings {
  const query = new URLSearchParams(rest)
  const errors = [...query.keys()]
    .filter((name) => !Object.hasOwn(SETTING_LABELS, name) && name !== 'show')
    .map((name) => `This page has no setting named “${name.slice(0, 30)}”. Remove it from the link.`)
  const number = (
    name: keyof typeof SETTING_LABELS,
    defaultValue: number,
    min: number,
    max: number,
    isInteger = true,
  ) => {
    const text = query.get(name)
    if (text === null) return defaultValue
    const value = text.trim() === '' ? Number.NaN : Number(text)
    if (value >= min && value <= max && (!isInteger || Number.isInteger(value))) return value
    errors.push(`${SETTING_LABELS[name]} must be a ${isInteger ? 'whole ' : ''}number from ${min} to ${max}.`)
    return defaultValue
  }
  const n = number('n', DEFAULT_EXPLORE_SETTINGS.n, 1, EXPLORE_N_LIMITS.most)
  const w = number('w', Math.min(DEFAULT_EXPLORE_SETTINGS.w, n), 1, n)
  const r = number('r', Math.min(DEFAULT_EXPLORE_SETTINGS.r, n), 1, n)
  const lost = number('lost', 0, 0, w)
  const p = number('p', DEFAULT_EXPLORE_SETTINGS.p, 0, 1, false)
  const show = query.get('show') ?? DEFAULT_EXPLORE_SETTINGS.figure
  const figure = QUORUM_METRICS.find(({ id }) => id === show)?.id
  if (figure === undefined) errors.push(`The table has no metric named “${show.slice(0, 30)}”.`)
  return { settings: { n, w, r, p, lost, figure: figure ?? DEFAULT_EXPLORE_SETTINGS.figure }, faults: errors }
}
