import { idsOfItems } from '../../../../engine/text/collections.ts'
import {
  createUrlCodec,
  createUrlCodecFromFields,
  type UrlField,
  urlChoiceField,
} from '../../../../engine/text/urlCodec.ts'
import { QUORUM_METRICS, type QuorumMetricId, type QuorumSystemParameters } from './metrics.ts'

/**
 * `most` is the largest N that the page allows. Up to N = `listed`, the page lists every quorum. For larger N, it only
 * uses the formula.
 */
export const QUORUM_CALCULATOR_N_LIMITS = { most: 100, listed: 7 } as const

/** A quorum system, and the metric that the map shows. */
export interface QuorumCalculatorSettings extends QuorumSystemParameters {
  readonly figure: QuorumMetricId
}

/**
 * Returns the settings with different sizes. W and R are limited to N, and the number of lost disks is limited to W.
 */
export function withQuorumParameters(
  settings: QuorumCalculatorSettings,
  sizes: Partial<QuorumCalculatorSettings>,
): QuorumCalculatorSettings {
  const changed = { ...settings, ...sizes }
  const { n, w, r, lost } = changed
  return { ...changed, w: Math.min(w, n), r: Math.min(r, n), lost: Math.min(lost, w, n) }
}

function numberField(
  label: string,
  defaultValue: number,
  min: number,
  max: number,
  isInteger = true,
): UrlField<number> {
  const isValid = (value: number) => value >= min && value <= max && (!isInteger || Number.isInteger(value))
  return {
    default: Math.min(defaultValue, max),
    parse: (text) => (text.trim() !== '' && isValid(Number(text)) ? Number(text) : undefined),
    error: () => `${label} must be a ${isInteger ? 'whole ' : ''}number from ${min} to ${max}.`,
  }
}

/** The fields of the URL query. Their defaults are the lecture's example: N = 3 and W = R = 2. */
const query = createUrlCodecFromFields<QuorumCalculatorSettings>({
  n: numberField('N', 3, 1, QUORUM_CALCULATOR_N_LIMITS.most),
  w: ({ n }) => numberField('W', 2, 1, n),
  r: ({ n }) => numberField('R', 2, 1, n),
  lost: ({ w }) => numberField('The number of lost disks', 0, 0, w),
  p: numberField('The failure chance', 0.01, 0, 1, false),
  figure: urlChoiceField(idsOfItems(QUORUM_METRICS), 'stale', {
    urlName: 'show',
    error: (text) => `The map has no metric named “${text}”.`,
  }),
})

const hasChangedDetails = (settings: QuorumCalculatorSettings): boolean =>
  (['lost', 'p', 'figure'] as const).some((name) => settings[name] !== query.defaults[name])

/** Parses and formats the page's URL query, such as `n=3&w=2&r=2` or `n=3&w=2&r=2&p=0.01&lost=1&show=stale`. */
export const quorumCalculatorUrlCodec = createUrlCodec(query.parse, (settings) => {
  const { n, w, r, p, lost, figure } = settings
  return `n=${n}&w=${w}&r=${r}${hasChangedDetails(settings) ? `&p=${p}&lost=${lost}&show=${figure}` : ''}`
})

/** Whether a URL query names a setting other than N, W and R. */
export const namesDetailSetting = (urlState: string): boolean => /\b(?:p|lost|show)=/.test(urlState)
