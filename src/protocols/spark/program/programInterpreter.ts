import type { QuickJSHandle } from 'quickjs-emscripten-core'
import type { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { findSpellingCorrections, formatSuggestions } from '../../../engine/text/similarNames.ts'
import {
  parseSandboxReply,
  runWithinSandboxLimits,
  type SandboxFailure,
  toUserCodeError,
} from '../../../sandbox/failures.ts'
import { loadInterpreter, type SandboxInterpreter, type SandboxSnapshot } from '../../../sandbox/interpreter.ts'
import { limitForInputSize, WORK_UNITS_PER_SANDBOX_RESET } from '../../../sandbox/limits.ts'
import { SPARK_PROGRAM_LIMITS } from './limits.ts'
import type { RddCall } from './lineage.ts'
import { SPARK_PROGRAM_FILE_NAME, SPARK_SETUP_SCRIPT } from './setupScript.ts'
import type { Rdd, RddAction, SparkRecords } from './types.ts'

/** The same rate as for the interpreter's own copying: see sandbox/metering.ts. */
const SNAPSHOT_BYTES_PER_WORK_UNIT = 16
/** The work that the interpreter may still do until it notices an interrupt. */
const INTERRUPT_RESERVE = 10_000_000
const { memoryBytes, workPerCall } = SPARK_PROGRAM_LIMITS

export interface PausedSparkProgram {
  readonly calls: readonly RddCall[]
  readonly action?: Omit<RddAction, 'line'> & { readonly stack: string }
  /** The memory at the start of the action. Every task starts from it, so no task sees the changes of another. */
  readonly snapshot: SandboxSnapshot
  readonly replayWork: number
}

/** 'test' returns 1 or 0 for each item. 'fold' takes lists, and reduces each list to one value. */
export type SparkFunctionMode = 'map' | 'flatMap' | 'test' | 'fold'

/** Runs Spark programs and their functions. All methods throw a `UserCodeError` for bad code. */
export class SparkInterpreter {
  readonly #interpreter: SandboxInterpreter
  readonly #entryPoint: QuickJSHandle
  readonly #withoutProgram: SandboxSnapshot
  #isPausing = false
  #isInDriverCode = false

  static async load(): Promise<SparkInterpreter> {
    return new SparkInterpreter(await loadInterpreter(''))
  }

  private constructor(interpreter: SandboxInterpreter) {
    const { context } = interpreter
    interpreter.resetAndErase(memoryBytes)
    interpreter.addFuel(workPerCall.max)
    // An interrupt gives the line of an infinite loop. Running out of fuel gives only the line of the latest call.
    const isNearLimit = () => this.#isInDriverCode && interpreter.fuel() < INTERRUPT_RESERVE
    context.runtime.setInterruptHandler(() => this.#isPausing || isNearLimit())
    const requestInterrupt = context.newFunction('requestInterrupt', () => {
      this.#isPausing = true
    })
    const setUp = context.unwrapResult(context.evalCode(SPARK_SETUP_SCRIPT, 'setup', { type: 'global' }))
    this.#entryPoint = context.unwrapResult(context.callFunction(setUp, context.undefined, requestInterrupt))
    this.#interpreter = interpreter
    this.#withoutProgram = interpreter.takeSnapshot()
  }

  /** Runs the program from its start. Its first actions return the given results, and the next action pauses it. */
  runToNextAction(source: string, resultsJson: string): PausedSparkProgram {
    const { context } = this.#interpreter
    this.#interpreter.resetAndErase(memoryBytes, this.#withoutProgram)
    const limit = limitForInputSize(workPerCall, resultsJson.length) + INTERRUPT_RESERVE
    const budget = { remaining: limit }
    const reply = runWithinSandboxLimits(this.#interpreter, budget, toSparkCodeError, () => {
      this.#enter('start', resultsJson)
      this.#isInDriverCode = true
      try {
        const { error } = context.evalCode(source, SPARK_PROGRAM_FILE_NAME, { type: 'global', strict: true })
        this.#isInDriverCode = false
        if (error !== undefined && !this.#isPausing) return this.#enter('rethrow', 'null', error)
      } finally {
        this.#isPausing = false
        this.#isInDriverCode = false
      }
      if (context.runtime.hasPendingJob())
        throw toSparkCodeError({
          problem: 'A program cannot use await',
          advice: 'An action returns its value.',
          stack: '',
        })
      return this.#enter('describe', 'null')
    })
    const description = parseSandboxReply(reply, toSparkCodeError) as Omit<
      PausedSparkProgram,
      'snapshot' | 'replayWork'
    >
    return { ...description, snapshot: this.#interpreter.takeSnapshot(), replayWork: limit - budget.remaining }
  }

  /** Applies the function of an RDD or of the paused action to all items, in one call. */
  apply(
    snapshot: SandboxSnapshot,
    owner: Rdd | RddAction,
    mode: SparkFunctionMode,
    items: SparkRecords,
  ): { output: SparkRecords; work: number } {
    const json = JSON.stringify([mode, 'id' in owner ? owner.id : null, items])
    const toError = (failure: SandboxFailure) =>
      toSparkCodeError(failure, `in the function passed to ${owner.operation}`, owner.line)
    const limit = limitForInputSize(workPerCall, json.length)
    const budget = { remaining: limit }
    this.#interpreter.reset(memoryBytes, snapshot)
    const reply = runWithinSandboxLimits(this.#interpreter, budget, toError, () => this.#enter('apply', json))
    const resetWork = WORK_UNITS_PER_SANDBOX_RESET + Math.ceil(snapshot.heap.length / SNAPSHOT_BYTES_PER_WORK_UNIT)
    return { output: parseSandboxReply(reply, toError) as SparkRecords, work: resetWork + limit - budget.remaining }
  }

  #enter(operation: string, json: string, value?: QuickJSHandle): string {
    const { context } = this.#interpreter
    const values = [context.newString(operation), context.newString(json), value ?? context.undefined]
    return context.getString(context.unwrapResult(context.callFunction(this.#entryPoint, context.undefined, values)))
  }
}

interface SparkFailure extends SandboxFailure {
  readonly unknownOperation?: { readonly name: string; readonly known: readonly string[] }
}

function toSparkCodeError(failure: SparkFailure, location?: string, fallbackLine?: number): UserCodeError {
  return toUserCodeError({ ...failure, advice: adviceFor(failure) }, SPARK_PROGRAM_FILE_NAME, location, fallbackLine)
}

function adviceFor({ problem, unknownOperation, advice }: SparkFailure): string | undefined {
  if (problem === 'undefined is not JSON: record') return 'Look for a missing return statement or a missing field.'
  if (unknownOperation === undefined) return advice
  const { name, known } = unknownOperation
  const similar = findSpellingCorrections(name, known)
  return similar.length > 0 ? formatSuggestions(similar) : `The operations are: ${known.join(', ')}.`
}
