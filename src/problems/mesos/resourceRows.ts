// Reads agents and frameworks, as typed lines or as a pasted table.
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { MAX_PASTED_CHARACTERS } from '../../engine/text/pastedList.ts'
import { parsePastedTable, splitPastedLines } from '../../engine/text/pastedTable.ts'
import { AMOUNT_SYNTAX, type AmountKind, hasUnitOf, parseAmount } from './typedAmounts.ts'

export type ResourceRow = Readonly<Record<AmountKind, number>> & { readonly name: string }

interface ResourceRowSyntax {
  readonly noun: 'agent' | 'framework'
  readonly example: string
  /** The order of the amounts that have no unit. */
  readonly columns: readonly AmountKind[]
  /** The amounts that a line may give with their units. */
  readonly kinds: readonly AmountKind[]
}

type Cells = Partial<Record<AmountKind | 'name', string>>

const NAME_COLUMN = { title: 'Name', header: /name|framework|user|job|agent|node|machine|server/i }

/** Reads a line such as "A: 1 CPU, 4 GB, 2x". The units identify the amounts, so each line may omit other amounts. */
function readLineByUnits(line: string, kinds: readonly AmountKind[]): Cells | undefined {
  const [, name, amounts] = /^\s*([A-Za-z][\w -]*):(.+)$/.exec(line) ?? []
  if (amounts === undefined) return undefined
  const cells: Cells = { name }
  for (const amount of amounts.split(/(?<!\d),/).map((text) => text.trim())) {
    const kind = kinds.find((other) => hasUnitOf(other, amount))
    if (kind === undefined || kind in cells) return undefined
    cells[kind] = amount
  }
  return cells
}

function readCells(text: string, { noun, example, columns, kinds }: ResourceRowSyntax): ParsedInput<Cells[]> {
  if (text.length > MAX_PASTED_CHARACTERS) return invalidInputResult('The text is too long.')
  const lines = splitPastedLines(text).map((line) => readLineByUnits(line, kinds))
  if (lines.length > 0 && lines.every((line) => line !== undefined)) return { ok: true, value: lines }
  const table = parsePastedTable(text, [NAME_COLUMN, ...columns.map((kind) => AMOUNT_SYNTAX[kind])])
  if (table === undefined) return invalidInputResult(`Enter one ${noun} on each line, such as “${example}”.`)
  if (!table.ok) return table
  const toCells = ([name, ...amounts]: readonly (string | undefined)[]): Cells => ({
    name,
    ...Object.fromEntries(columns.map((kind, i) => [kind, amounts[i]])),
  })
  return { ok: true, value: table.value.map(toCells) }
}

/** Reads the amounts of each row. `findNameError` checks the names. */
export function parseResourceRows(text: string, syntax: ResourceRowSyntax): ParsedInput<ResourceRow[]> {
  const table = readCells(text, syntax)
  if (!table.ok) return table
  const rows: ResourceRow[] = []
  for (const cells of table.value) {
    const row = { name: cells.name?.trim() ?? '', cpus: 0, mem_gb: 0, gpus: 0, weight: 1 }
    for (const kind of syntax.kinds) {
      const parsed = parseAmount(kind, cells[kind] ?? '')
      if (!parsed.ok)
        return invalidInputResult(
          `${AMOUNT_SYNTAX[kind].title} of ${row.name || `row ${rows.length + 1}`}: ${parsed.error}`,
        )
      row[kind] = parsed.value
    }
    rows.push(row)
  }
  return { ok: true, value: rows }
}

/** Says why a scenario cannot have nodes with these names. */
export function findNameError(names: readonly string[], reserved: readonly string[]): string | undefined {
  for (const [i, name] of names.entries()) {
    if (!/^[A-Za-z][A-Za-z0-9 _-]{0,11}$/.test(name))
      return `Row ${i + 1}: A name has 1 to 12 letters, digits or spaces, and starts with a letter.`
    if (names.indexOf(name) < i) return `The name ${quoteUserInput(name)} is used twice.`
    if (['master', 'all', ...reserved].includes(name) || name in Object.prototype)
      return `The name ${quoteUserInput(name)} is reserved. Choose another name.`
  }
  return undefined
}
