import { splitTextIntoLines } from '../../../engine/input/lineEndings.ts'
import type { ByteString } from '../../../engine/input/utf8.ts'
import { ONLY_FIRST_SPLIT } from '../../../protocols/mapreduce/streaming/splitHeader.ts'
import { formatTaskName, type PythonTaskRun, type PythonTaskRunner, quoteLine } from './PythonTaskRunner.ts'

/** The header check needs only the start of a few splits. */
const MAX_PROBED = { splits: 4, lines: 20 } as const

export const splitIntoNonEmptyLines = (text: ByteString): ByteString[] =>
  splitTextIntoLines(text).filter((line) => line !== '')

const hasSameLines = (a: ByteString | undefined, b: ByteString | undefined): boolean =>
  a !== undefined &&
  b !== undefined &&
  splitIntoNonEmptyLines(a).sort().join('\n') === splitIntoNonEmptyLines(b).sort().join('\n')

/**
 * A script that is correct in a shell pipe can be wrong on several splits or reducers. These checks run the script
 * again on other input, so that a note appears only if dividing the job changes the script's output.
 */
export class DivisionChecks {
  readonly #runs: (PythonTaskRun & { readonly output: ByteString })[] = []
  readonly #runner: PythonTaskRunner
  readonly #files: readonly { readonly name: string; readonly content: ByteString }[]

  constructor(runner: PythonTaskRunner, files: readonly { name: string; content: ByteString }[]) {
    this.#runner = runner
    this.#files = files
  }

  remember(run: PythonTaskRun, output: ByteString): void {
    if (run.input !== '') this.#runs.push({ ...run, output })
  }

  async explainFailure(run: PythonTaskRun): Promise<string | undefined> {
    if (run.input === '') {
      const advice =
        run.role !== 'reducer'
          ? 'Its split contains no line. Handle empty input, or use fewer mappers.'
          : run.job.reducers > 1
            ? `Each key goes to one of the ${run.job.reducers} reducers, and no key went to this reducer. Handle empty input, or set Reducers to 1.`
            : 'The map tasks printed no pairs, so check the mapper.'
      return `The ${run.role} got no input in ${formatTaskName(run)}. ${advice}`
    }
    const header = this.#findMissingHeader(run)
    if (header === undefined || (await this.#runner.probe(run.command, `${header}\n${run.input}`)) === undefined)
      return undefined
    return `The mapper fails in ${formatTaskName(run)}, but works if the file’s first line comes first. ${ONLY_FIRST_SPLIT} Set Mappers to 1.`
  }

  /** Finds a map task that ignores the first line of its split, but uses that line if the header precedes it. */
  async describeSkippedLine(): Promise<string | undefined> {
    for (const run of this.#runs.filter((run) => this.#findMissingHeader(run)).slice(0, MAX_PROBED.splits)) {
      const header = this.#findMissingHeader(run) ?? ''
      const [first = '', ...rest] = run.input.slice(0, -1).split('\n', MAX_PROBED.lines)
      const map = (...lines: ByteString[]) => this.#runner.probe(run.command, `${lines.join('\n')}\n`)
      const output = await map(first, ...rest)
      if (!hasSameLines(output, await map(header, ...rest))) continue
      const withHeader = await map(header, first, ...rest)
      if (withHeader === undefined || hasSameLines(output, withHeader)) continue
      // A mapper that counts lines also ignores the text of the first line, but that line changes its output.
      const withoutInput = await this.#runner.probe(run.command, '')
      if (withoutInput !== undefined && !hasSameLines(withoutInput, await map(header))) continue
      return `The mapper skips the first line that it reads, so ${formatTaskName(run)} lost the line ${quoteLine(first)}. ${ONLY_FIRST_SPLIT} Set Mappers to 1, or recognize the header by its text.`
    }
    return undefined
  }

  /** Finds a reducer that prints other lines if it gets all keys. */
  async describeDividedKeys(): Promise<string | undefined> {
    const reducerRuns = this.#runs.filter(({ role }) => role === 'reducer')
    for (const job of new Set(reducerRuns.map((run) => run.job))) {
      const runs = reducerRuns.filter((run) => run.job === job)
      const [first, second] = runs
      if (first === undefined || second === undefined) continue
      const output = await this.#runner.probe(first.command, runs.map(({ input }) => input).join(''))
      if (output !== undefined && !hasSameLines(output, runs.map((run) => run.output).join('\n')))
        return `Each of the ${job.reducers} reducers sees only its own keys, and ${first.command.script.name} prints different lines if it gets all keys. For a result over all keys, such as a maximum or a mean, set Reducers to 1.`
    }
    return undefined
  }

  /** Returns the first line of the input file, if the run is a mapper whose split starts later in that file. */
  #findMissingHeader({ role, task: { split } }: PythonTaskRun): ByteString | undefined {
    if (role !== 'mapper' || !split?.offset) return undefined
    return this.#files.find(({ name }) => split.path === `/input/${name}`)?.content.match(/^.*/)?.[0]
  }
}
