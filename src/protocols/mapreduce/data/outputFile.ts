import type { World } from '../../../engine/kernel/world.ts'
import {
  type ByteString,
  type KeyValuePair,
  MAPREDUCE_MASTER,
  type MapReduceState,
  type ReduceReport,
} from '../state.ts'
import { STRING_MARK, withoutStringMark } from './byteStrings.ts'
import { parsePairs, serializePairs } from './pairs.ts'

/** An output file as Hadoop writes it: plain text, in which the string "3" and the number 3 look the same. */
export function formatOutputFile(pairs: readonly KeyValuePair[]): ByteString {
  return serializePairs(
    pairs.map(([key, value]) => [key, typeof value === 'number' ? value : withoutStringMark(value)]),
  )
}

/** The type information that an output file lacks. The reduce task reports it to the master. */
export function numericStringLines(pairs: readonly KeyValuePair[]): Pick<ReduceReport, 'stringLines'> {
  const lines = pairs.flatMap(([, value], line) =>
    typeof value === 'string' && value.startsWith(STRING_MARK) && Number.isFinite(Number(value)) ? [line] : [],
  )
  return lines.length === 0 ? {} : { stringLines: lines.join(',') }
}

/** The pairs of an output file, with the types that reduce returned. */
export function parseOutputFile(content: ByteString, stringLines: string | undefined): KeyValuePair[] {
  const lines = new Set(stringLines?.split(',').map(Number))
  return parsePairs(content).map((pair, line) => (lines.has(line) ? [pair[0], STRING_MARK + pair[1]] : pair))
}

/** The report of a reduce task. Its file is complete before the master has the report, so workers are searched too. */
export function reduceReportOf(world: World<MapReduceState>, task: number): ReduceReport | undefined {
  const master = world.state(MAPREDUCE_MASTER)
  const winner = master?.role === 'master' ? master.job?.reduces[task]?.winner : undefined
  if (winner) return winner.report
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role !== 'worker') continue
    const attempt = Object.values(state.reduces).find((item) => item.task === task && item.report !== null)
    if (attempt?.report) return attempt.report
  }
  return undefined
}
