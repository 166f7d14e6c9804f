import { distinctItems, namesOfItems } from '../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { isTitleRow, parsePastedRepeat, splitPastedList } from '../../engine/text/pastedList.ts'
import { normalizePastedText } from '../../engine/text/pastedNumber.ts'
import { splitPastedRows } from '../../engine/text/pastedTable.ts'
import { createDatanodesInRacks, type DatanodeInRack } from './fileWrite.ts'

const MAX_RACKS = 9
const MAX_DATANODES_PER_RACK = 10
const RACK_NAME = /^(?:rack\w+|r\d+)$/i

/** Reads one rack from each row. If the first or the last column names racks, rows with the same rack are joined. */
function listDatanodesOfRows(text: string): DatanodeInRack[] {
  const lines = splitPastedRows(text).map((row) => row.text)
  const titles = isTitleRow(lines[0] ?? '') ? splitPastedList(lines.shift() as string) : []
  const rows = lines.map((line) => splitPastedList(line.replace(/\brack +(?=\w)/gi, 'rack').replace(':', ' ')))
  const isRackColumn = (column: number) =>
    /^racks?$/i.test(titles.at(column) ?? '') ||
    rows.every((words) => words.length > 1 && String(words.filter((word) => RACK_NAME.test(word))) === words.at(column))
  const column = [0, -1].find(isRackColumn)
  const labels = rows.map((words, i) => (column === undefined ? i : words.splice(column, 1)[0]))
  const racks = distinctItems(labels)
  return rows.flatMap((names, i) => names.map((name) => ({ name, rack: `r${racks.indexOf(labels[i]) + 1}` })))
}

/** Parses racks such as "w1, w2; w3, w4", a table of racks and datanodes, or "3 × 2" for three racks of two. */
export function parseDatanodesInRacks(text: string): ParsedInput<DatanodeInRack[]> {
  const entry = normalizePastedText(text).trim()
  const repeat = parsePastedRepeat(entry, MAX_RACKS)
  if (!repeat.ok) return repeat
  const [, perRack] =
    repeat.value.item === entry ? [] : (/^(\d\d?)(?: (?:data)?nodes?)?$/.exec(repeat.value.item) ?? [])
  const datanodes = perRack ? createDatanodesInRacks(repeat.value.count, Number(perRack)) : listDatanodesOfRows(text)
  if (datanodes.some(({ name }) => /^rack/i.test(name)))
    return invalidInputResult('Write each rack in its own row, such as “Rack 1: w1, w2; Rack 2: w3, w4”.')
  const racks = Object.values(groupDatanodesByRack(datanodes))
  if (racks.length === 0 || racks.length > MAX_RACKS || racks.some(({ length }) => length > MAX_DATANODES_PER_RACK))
    return invalidInputResult(`Enter 1 to ${MAX_RACKS} racks with at most ${MAX_DATANODES_PER_RACK} datanodes each.`)
  const invalid = namesOfItems(datanodes).find((name, i, all) => !/^[a-z]\w{0,4}$/i.test(name) || all.indexOf(name) < i)
  return invalid === undefined
    ? { ok: true, value: datanodes }
    : invalidInputResult(`${quoteUserInput(invalid)} is not a unique name of up to 5 letters and digits, such as w1.`)
}

export const formatDatanodesInRacks = (datanodes: readonly DatanodeInRack[]): string =>
  Object.values(groupDatanodesByRack(datanodes))
    .map((names) => names.join(', '))
    .join('; ')

export const describeDatanodesInRacks = (datanodes: readonly DatanodeInRack[]): string =>
  Object.entries(groupDatanodesByRack(datanodes))
    .map(([rack, members]) => `Rack ${rack} has the datanodes ${members.join(', ')}.`)
    .join(' ')

export function groupDatanodesByRack(datanodes: readonly DatanodeInRack[]): Record<string, string[]> {
  const racks: Record<string, string[]> = {}
  for (const { name, rack } of datanodes) racks[rack] = [...(racks[rack] ?? []), name]
  return racks
}

/** Writes "3 × 2" if that text gives the same datanodes, and otherwise lists them. */
export function formatRacksBriefly(datanodes: readonly DatanodeInRack[]): string {
  const rackCount = Object.keys(groupDatanodesByRack(datanodes)).length
  const perRack = Math.ceil(datanodes.length / rackCount)
  const list = formatDatanodesInRacks(datanodes)
  return list === formatDatanodesInRacks(createDatanodesInRacks(rackCount, perRack))
    ? `${rackCount} × ${perRack}`
    : list
}
