import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { parsePastedNumber } from '../../engine/text/pastedNumber.ts'

const decimalFormat = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 12 })
const percentFormat = new Intl.NumberFormat('en-US', { style: 'percent', maximumSignificantDigits: 6 })
const MIN_SHOWN_PROBABILITY = 1e-12

/** Formats a probability as a percentage without an exponent, such as "0.000016%". */
export function formatProbabilityAsPercent(probability: number): string {
  const isTiny = probability > 0 && probability < MIN_SHOWN_PROBABILITY
  return isTiny ? `less than ${percentFormat.format(MIN_SHOWN_PROBABILITY)}` : percentFormat.format(probability)
}

/** Formats 1 − `blocked` as a percentage, with enough digits that a small chance of blocking is not rounded away. */
export function formatAvailabilityPercent(blocked: number): string {
  if (blocked === 0) return '100%'
  if (blocked < MIN_SHOWN_PROBABILITY) return 'more than 99.9999999999%'
  const digits = Math.min(12, Math.max(4, Math.ceil(-Math.log10(blocked)) + 1))
  return `${Number((100 * (1 - blocked)).toFixed(digits))}%`
}

function formatPower(base: number, exponent: number): string[] {
  const superscript = String(exponent).replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(digit)))
  return exponent === 0 ? [] : [decimalFormat.format(base) + (exponent === 1 ? '' : superscript)]
}

/**
 * Writes the sum that gives the probability of some sets of live replicas, such as "3 × 0.98² × 0.02²".
 *
 * @param setCounts the number of sets of each size, from no replica to all replicas.
 */
export function formatLiveSetsProbabilityFormula(setCounts: readonly number[], p: number): string {
  const terms = setCounts.flatMap((count, up) => {
    const factors = [...formatPower(1 - p, up), ...formatPower(p, setCounts.length - 1 - up)]
    return count === 0 ? [] : [(count === 1 ? factors : [count, ...factors]).join('\u00a0×\u00a0')]
  })
  return terms.join(' + ')
}

/** Parses a probability, written as a fraction ("0.02") or as a percentage ("2%"). */
export function parseFailureProbability(text: string): ParsedInput<number> {
  const parsed = parsePastedNumber(text, [[/^%$/, 0.01]])
  return parsed.ok && parsed.value >= 0 && parsed.value <= 1
    ? parsed
    : invalidInputResult(`${quoteUserInput(text)} is not a probability, such as 0.02 or 2%.`)
}
