import { parseHistoryValue } from '../engine/linearizability/historyOperation.ts'
import { HISTORY_LIMITS } from '../engine/linearizability/readHistory.ts'
import { formatWithSeparators } from '../engine/text/plural.ts'
import { parseHistoryAndCheckLinearizability } from '../library/checkHistoryText.ts'
import type { CliOptionSpec, CliOptionValues } from './arguments.ts'
import { readInputText } from './input.ts'
import { writeRawJsonLine } from './output.ts'
import { CliProgressReporter } from './progress.ts'

export const linearizabilityCliOptions = {
  initial: {
    default: 'null',
    description: 'the value of a key before its first write, such as 0 (a number), a (a string) or null (no value)',
  },
} satisfies Record<string, CliOptionSpec>

/** `linearizable FILE`: checks whether a history of register operations is linearizable. */
export async function runLinearizabilityCommand(file: string, options: CliOptionValues): Promise<number> {
  const progress = new CliProgressReporter()
  const { json, why } = parseHistoryAndCheckLinearizability(
    await readInputText(file, HISTORY_LIMITS.bytes),
    parseHistoryValue(options.initial ?? linearizabilityCliOptions.initial.default),
    ({ done, keys, configurations }) =>
      progress.report(
        () =>
          `${done} of ${keys} keys checked; ${formatWithSeparators(configurations)} operation orders tried for the current key`,
      ),
  )
  progress.end()
  if (why !== undefined) console.error(`Linearizability could not be decided: ${why}`)
  await writeRawJsonLine(json)
  return 0
}
