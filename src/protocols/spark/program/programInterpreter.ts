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
const { memoryBytes, workPerCall } = SPARK_PROGRAM_LIMITS

export interface PausedSparkProgram {
  readonly calls: readonly RddCall[]
  readonly action?: Omit<RddAction, 'line'> & { readonly stack: string }
  /** The memory at the start of the action. Every task starts from it, so no task sees the changes of another. */
  readonly snapshot: SandboxSnapshot
}

/** 'test' returns 1 or 0 for each item. 'fold' takes lists, and reduces each list to one value. */
export type SparkFunctionMode = 'map' | 'flatMap' | 'test' | 'fold'

/** Runs Spark programs and their functions. All methods throw a `UserCodeError` for bad code. */
export class SparkInterpreter {
  readonly #interpreter: SandboxInterpreter
  readonly #entryPoint: QuickJSHandle
  readonly #withoutProgram: SandboxSnapshot
  #isPausing = false

  static async load(): Promise<SparkInterpreter> {
    return new SparkInterpreter(await loadInterpreter(''))
  }

  private constructor(interpreter: SandboxInterpreter) {
    const { context } = interpreter
    interpreter.resetAndErase(memoryBytes)
    interpreter.addFuel(workPerCall.max)
    context.runtime.setInterruptHandler(() => this.#isPausing)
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
    const budget = { remaining: limitForInputSize(workPerCall, resultsJson.length) }
    // The interpreter updates its position only at a call, so it would blame an earlier line for an infinite loop.
    const toLimitError = (failure: SandboxFailure) => toSparkCodeError({ ...failure, stack: '' })
    const reply = runWithinSandboxLimits(this.#interpreter, budget, toLimitError, () => {
      this.#enter('start', resultsJson)
      try {
        const { error } = context.evalCode(source, SPARK_PROGRAM_FILE_NAME, { type: 'global', strict: true })
        if (error !== undefined && !this.#isPausing) return this.#enter('rethrow', 'null', error)
      } finally {
        this.#isPausing = false
      }
      if (context.runtime.hasPendingJob())
        throw toSparkCodeError({
          problem: 'A program cannot use await',
          advice: 'An action returns its value.',
          stack: '',
        })
      return this.#enter('describe', 'null')
    })
    const description = parseSandboxReply(reply, toSparkCodeError) as Omit<PausedSparkProgram, 'snapshot'>
    return { ...description, snapshot: this.#interpreter.takeSnapshot() }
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

function adviceFor({ unknownOperation, advice }: SparkFailure): string | undefined {
  if (unknownOperation === undefined) return advice
  const { name, known } = unknownOperation
  const similar = findSpellingCorrections(name, known)
  return similar.length > 0 ? formatSuggestions(similar) : `The operations are: ${known.join(', ')}.`
}
