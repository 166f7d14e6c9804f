import { invalidInputResult, type ParsedInput, quoteUserInput } from './parsedInput.ts'

/** The units that may follow a number, such as "MB". Each has a pattern and the factor to multiply the number by. */
export type UnitConversionTable = readonly (readonly [pattern: RegExp, factor: number])[]

const MAX_NUMBER_TEXT_LENGTH = 100
const SUPERSCRIPT = /[⁰¹²³⁴-⁾ⁱⁿʰ-ʸˡ-ˣᴬ-ᵡᶜᶠᶻ]+/g
/** Digits in groups of three, as in "10,000.5", "10 000", "10'000" and the Indian "1,00,000". */
const GROUPED = /^[1-9]\d{0,2}(?:(?:,\d\d)*(?:,\d{3})+(?:\.\d+)?|(?:[ '’_]\d{3})+(?:[.,]\d+)?)$/
/** Matches points that separate thousands, as in "1.000.000" and "1.000,5". A lone "1.000" is read as a decimal. */
const GROUPED_WITH_POINTS = /^[1-9]\d{0,2}(?:(?:\.\d{3}){2,}|(?:\.\d{3})+,\d+)$/
const NUMBER_AND_UNIT = /^([-+]?)(0x[\da-f]+|[.,]?\d(?:[.,'’_ ]?\d)*)(?:\.?e([-+]?\d+)|\^(-?\d+))?[ -]?(.*?)[.,;]?$/i

/** An exponent of several parts gets parentheses, because 2ⁿ⁻¹ is not 2^n-1. The ending of "1ˢᵗ" is no exponent. */
function formatExponent(superscript: string): string {
  const plain = superscript.normalize('NFKC')
  if (/^(?:st|nd|rd|th)$/.test(plain)) return plain
  return /^(?:[−+]?(?:\d+|\p{L})?|\([^()]*\))$/u.test(plain) ? `^${plain}` : `^(${plain})`
}

/**
 * Converts full-width digits, special spaces and minus signs to ASCII, and other multiplication signs to ×. Superscripts
 * get a "^" first, because Unicode normalization would otherwise turn 2⁵ into 25.
 */
export const normalizePastedText = (text: string): string =>
  text
    .replace(SUPERSCRIPT, formatExponent)
    .normalize('NFKC')
    .replaceAll('−', '-')
    .replace(/[✕✖⨯∗]/g, '×')
    .replace(/[\u00ad\u200b\u200e\u200f\u2060\ufeff]/g, '')

/** Removes the separators of thousands, if the whole text is a number that has them. */
export function removeDigitGrouping(digits: string): string {
  if (GROUPED_WITH_POINTS.test(digits)) return digits.replaceAll('.', '')
  if (!GROUPED.test(digits)) return digits
  return digits.replace(/^\d+,/.test(digits) ? /,/g : /[ '’_]/g, '')
}

/**
 * Parses one number with an optional unit, such as "1.5", "1,5", "10,000", "1e10", "2^32" or "512 MB". A comma before
 * exactly three digits separates thousands, and any other comma is a decimal comma.
 */
export function parsePastedNumber(text: string, units: UnitConversionTable = []): ParsedInput<number> {
  const entry = normalizePastedText(text).trim().replace(/\s+/g, ' ')
  if (entry === '') return invalidInputResult('Enter a number.')
  const match = entry.length > MAX_NUMBER_TEXT_LENGTH ? null : NUMBER_AND_UNIT.exec(entry)
  const [, sign, digits = '?', exponent, power = 1, unit = ''] = match ?? []
  const base = Number(removeDigitGrouping(digits).replace(',', '.') + (exponent ? `e${exponent}` : ''))
  const factor = unit === '' ? 1 : (units.find(([pattern]) => pattern.test(unit))?.[1] ?? Number.NaN)
  const size = base ** Number(power) * factor
  if (!Number.isFinite(size)) return invalidInputResult(`${quoteUserInput(entry)} is not a number.`)
  // Rounding keeps 7% from becoming 0.07000000000000001.
  const value = factor < 1 ? Number(size.toPrecision(15)) : size
  return { ok: true, value: sign === '-' ? 0 - value : value }
}

const SIZE_UNITS = [
  /^(?:b|bytes?)$/i,
  ...['k|kilo|kibi', 'm|mega|mebi', 'g|giga|gibi', 't|tera|tebi', 'p|peta'].map(
    (prefixes) => new RegExp(`^(?:${prefixes})i?(?:b|bytes?)?$`, 'i'),
  ),
]

/** The units from bytes to PB, for a field whose own unit has `unitBytes` bytes. 1 KB is 1,024 bytes. */
export const createByteUnitConversionTable = (unitBytes: number): UnitConversionTable =>
  SIZE_UNITS.map((pattern, power) => [pattern, 1024 ** power / unitBytes])
