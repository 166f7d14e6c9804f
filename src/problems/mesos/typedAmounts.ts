import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import {
  createByteUnitConversionTable,
  parsePastedNumber,
  type UnitConversionTable,
} from '../../engine/text/pastedNumber.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'

export type AmountKind = 'cpus' | 'mem_gb' | 'gpus' | 'weight'

interface AmountSyntax {
  readonly title: string
  readonly min: number
  readonly max: number
  /** The units that may follow the number, as in "4 GB" or "2x". */
  readonly units: UnitConversionTable
  /** Matches the titles that the column may have in a pasted table. */
  readonly header: RegExp
}

/** CPU and memory cannot be 0, because the master offers an agent only if both are free. */
export const AMOUNT_SYNTAX: Readonly<Record<AmountKind, AmountSyntax>> = {
  cpus: { title: 'CPUs', min: 0.05, max: 10_000, units: [[/^(?:v?cpus?|cores?)$/i, 1]], header: /cpu|core|processor/i },
  mem_gb: {
    title: 'Memory',
    min: 0.05,
    max: 100_000,
    units: createByteUnitConversionTable(2 ** 30),
    header: /\bram\b|mem|^[mgt]i?b\b/i,
  },
  gpus: { title: 'GPUs', min: 0, max: 10_000, units: [[/^gpus?$/i, 1]], header: /gpu/i },
  weight: { title: 'Weight', min: 0.01, max: 100, units: [[/^[x×]$/i, 1]], header: /weight/i },
}

const parseWithUnit = (kind: AmountKind, text: string): ParsedInput<number> =>
  parsePastedNumber(text.replace(/(?<=b) (?:of )?(?:ram|memory)$/i, ''), AMOUNT_SYNTAX[kind].units)

/** Whether the text is a number with a unit of this kind. */
export const hasUnitOf = (kind: AmountKind, text: string): boolean => /\D$/.test(text) && parseWithUnit(kind, text).ok

/** Parses an amount of a resource, or a weight. GPUs and the weight are optional. */
export function parseAmount(kind: AmountKind, text: string): ParsedInput<number> {
  const { min, max } = AMOUNT_SYNTAX[kind]
  const isRequired = kind === 'cpus' || kind === 'mem_gb'
  if (text.trim() === '')
    return isRequired ? invalidInputResult('Enter a number.') : { ok: true, value: kind === 'gpus' ? 0 : 1 }
  const parsed = parseWithUnit(kind, text)
  const value = parsed.ok ? parsed.value : Number.NaN
  if (value === 0 && isRequired)
    return invalidInputResult(`In Mesos, every task needs some CPU and some memory, so the smallest amount is ${min}.`)
  if (!(value >= min && value <= max))
    return invalidInputResult(
      `${quoteUserInput(text.trim())} is not a number from ${min} to ${formatWithSeparators(max)}.`,
    )
  return Number(value.toFixed(3)) === value
    ? parsed
    : invalidInputResult(`Round ${quoteUserInput(text.trim())} to 3 decimal places: ${value.toFixed(3)}.`)
}
