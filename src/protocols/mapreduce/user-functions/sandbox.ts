import {
  limitForInputSize,
  MAX_EXCEPTION_MESSAGE_LENGTH,
  SANDBOX_MEMORY_LIMIT_BYTES,
  SANDBOX_OUTPUT_LIMIT,
  SANDBOX_STEP_LIMIT,
  SANDBOX_STEPS_PER_INTERRUPT,
  SANDBOX_TIME_LIMIT_ms,
  SANDBOX_WORK_LIMIT,
  WORK_UNITS_PER_SANDBOX_RESET,
} from '../../../sandbox/limits.ts'
import {
  formatJobFailure,
  type JobFunctionName,
  type SandboxLimit,
  type UserFunctionFailure,
} from '../text/failures.ts'
import type { SandboxInterpreter } from './interpreter.ts'
import { BIGINT_UNSUPPORTED_MESSAGE, SANDBOX_SETUP_SCRIPT } from './prelude.ts'

/** Consecutive inputs of a task as a JSON array. The interpreter holds one batch and its results at a time. */
interface SandboxInputBatch {
  readonly json: string
  readonly count: number
}

const BATCH_CHARACTERS = 32_768

/**
 * Divides the inputs into batches. Returns at least one batch even if there are no inputs, so that a missing function
 * is still reported as an error.
 */
function toSandboxBatches(inputs: readonly unknown[]): SandboxInputBatch[] {
  const batches: SandboxInputBatch[] = []
  let next = 0
  do {
    const items: string[] = []
    for (let size = 0; size < BATCH_CHARACTERS && next < inputs.length; next++) {
      const item = JSON.stringify(inputs[next])
      items.push(item)
      size += item.length
    }
    batches.push({ json: `[${items.join()}]`, count: items.length })
  } while (next < inputs.length)
  return batches
}

const isValue = (value: unknown) => typeof value === 'string' || typeof value === 'number'
const isPair = (pair: unknown) => Array.isArray(pair) && typeof pair[0] === 'string' && isValue(pair[1])
const isMapResult = (result: unknown) => Array.isArray(result) && result.every(isPair)
const isReduceResult = (result: unknown) => result === null || isValue(result)

/** The results of a batch; undefined if they are malformed, which user code can cause by defining `toJSON`. */
function parseBatchResults(name: JobFunctionName, json: string, count: number): unknown[] | undefined {
  if (!json.startsWith('[')) return undefined
  const results = JSON.parse(json) as unknown[]
  const isValid = results.length === count && results.every(name === 'map' ? isMapResult : isReduceResult)
  return isValid ? results : undefined
}

/** Thrown when a user-defined function throws or exceeds a sandbox limit. */
export class UserFunctionError extends Error {
  readonly failure: UserFunctionFailure

  constructor(failure: UserFunctionFailure) {
    super(formatJobFailure(failure))
    this.failure = failure
  }
}

/** Returns the result of `work`, or the `UserFunctionError` that it throws. */
export function catchUserFunctionError<T>(work: () => T): T | UserFunctionError {
  try {
    return work()
  } catch (error) {
    if (error instanceof UserFunctionError) return error
    throw error
  }
}

let interpreter: SandboxInterpreter | undefined
let loading: Promise<SandboxInterpreter> | undefined
let clock: (() => number) | undefined
/** The remaining time budget of each user function in milliseconds, keyed by the function's source code. */
const timeLeft = new Map<string, number>()
/**
 * The units of work (fuel) that user functions may still use in the current call of `finishesWithinWorkLimit`. Infinite
 * at all other times.
 */
let trialFuel = Number.POSITIVE_INFINITY

/**
 * Loads the interpreter (about 0.5 MB). Handlers are synchronous, so this must finish before a run starts.
 *
 * @param now returns the time in milliseconds. Pass it to enforce the time limit.
 */
export async function loadSandbox(now?: () => number): Promise<void> {
  clock = now ?? clock
  loading ??= import('./interpreter.ts').then(({ loadInterpreter }) => loadInterpreter(SANDBOX_SETUP_SCRIPT))
  try {
    interpreter = await loading
  } catch (error) {
    loading = undefined
    throw error
  }
}

class TrialExceeded extends Error {}

/**
 * Runs `work` and returns true if it finishes. Stops it and returns false as soon as the user functions that it calls
 * have used `fuel` units of work in total.
 */
export function finishesWithinWorkLimit(fuel: number, work: () => void): boolean {
  trialFuel = fuel
  try {
    work()
    return true
  } catch (error) {
    if (error instanceof TrialExceeded) return false
    throw error
  } finally {
    trialFuel = Number.POSITIVE_INFINITY
  }
}

/**
 * Applies a function to each of a task's inputs. The interpreter is reset first, so the results depend on the inputs
 * alone. Throws a `UserFunctionError`.
 */
export function runFunctionInSandbox(name: JobFunctionName, source: string, inputs: readonly unknown[]): unknown[] {
  if (interpreter === undefined) throw new Error('The JavaScript interpreter is not loaded')
  refuseBigInts(name, source)
  const batches = toSandboxBatches(inputs)
  const characters = batches.reduce((sum, { json }) => sum + json.length, 0)
  const start = clock?.() ?? 0
  const deadline =
    start + (timeLeft.get(source) ?? SANDBOX_TIME_LIMIT_ms.base) + SANDBOX_TIME_LIMIT_ms.perCharacter * characters
  try {
    const isLate = () => (clock?.() ?? 0) > deadline
    return runTask(interpreter, { name, source, batches, characters, isLate })
  } finally {
    timeLeft.set(source, deadline - (clock?.() ?? 0))
  }
}

/** Do not reword this message, because it is included in the hash that identifies a run. */
const MALFORMED_RESULTS = 'its results cannot be read, because it changes a built-in prototype'

/**
 * If a stack trace has more frames than this, the error is reported as too deep recursion instead of a value that is
 * nested too deeply.
 */
const MAX_FRAMES_WITHOUT_RECURSION = 100

interface Task {
  readonly name: JobFunctionName
  readonly source: string
  readonly batches: readonly SandboxInputBatch[]
  /** The size of all batches. */
  readonly characters: number
  isLate(): boolean
}

function runTask(interpreter: SandboxInterpreter, { name, source, batches, characters, isLate }: Task): unknown[] {
  const { context } = interpreter
  const stopped = (limit: SandboxLimit, stack = '') =>
    new UserFunctionError({ kind: 'functionStopped', name, line: lineIn(stack, name), limit })
  const evaluate = (code: string, file: string) => {
    const result = context.evalCode(code, file)
    if (result.error === undefined) return result.value
    const failure = failureOf(name, context.dump(result.error))
    throw isLate() ? stopped('time') : new UserFunctionError(failure)
  }
  let fuelGranted = 0
  const grantFuel = (amount: number) => {
    const granted = Math.min(amount, trialFuel - fuelGranted)
    fuelGranted += granted
    interpreter.addFuel(granted)
  }
  let stepsLeft: number = SANDBOX_STEP_LIMIT.base
  let outputLeft = limitForInputSize(SANDBOX_OUTPUT_LIMIT, characters)

  if (isLate()) throw stopped('time')
  interpreter.reset(limitForInputSize(SANDBOX_MEMORY_LIMIT_BYTES, characters))
  grantFuel(SANDBOX_WORK_LIMIT.base)
  try {
    context.runtime.setInterruptHandler(() => {
      stepsLeft -= SANDBOX_STEPS_PER_INTERRUPT
      return stepsLeft < 0 || isLate()
    })
    // If the source is an expression, the script's value is the function. A declared function is looked up by name.
    context.setProp(context.global, 'written', evaluate(source, name))
    const call = `applyEach('${name}', typeof written === 'function' ? written : ${name}, given)`
    return batches.flatMap(({ json, count }) => {
      // The budget grows as the input is consumed, so an infinite loop on the first line of a long text is stopped
      // early.
      stepsLeft += SANDBOX_STEP_LIMIT.perCharacter * json.length
      grantFuel(SANDBOX_WORK_LIMIT.perCharacter * json.length)
      context.newString(json).consume((given) => context.setProp(context.global, 'given', given))
      const output = evaluate(call, 'prelude').consume(context.getString)
      outputLeft -= output.length
      if (outputLeft < 0) throw stopped('output')
      if (isLate()) throw stopped('time')
      const results = parseBatchResults(name, output, count)
      if (results !== undefined) return results
      throw new UserFunctionError({ kind: 'functionThrew', name, line: null, message: MALFORMED_RESULTS })
    })
  } catch (error) {
    const limit = interpreter.exceededLimit(error)
    if (limit === undefined) throw error
    if (limit === 'work' && fuelGranted >= trialFuel) throw new TrialExceeded()
    const stack = interpreter.stackAtLimit()
    const isRecursion = limit === 'nesting' && stack.split('\n').length > MAX_FRAMES_WITHOUT_RECURSION
    throw stopped(isRecursion ? 'stack' : limit, stack)
  } finally {
    trialFuel = Math.max(0, trialFuel - WORK_UNITS_PER_SANDBOX_RESET - (fuelGranted - interpreter.fuel()))
  }
}

/** Matches comments, strings and BigInt literals such as 2n. Only the literals are captured. */
const TOKENS = /\/\/.*|\/\*[\s\S]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|(?<![\w$.])(\d[\da-fox_]*n)\b/gi

function refuseBigInts(name: JobFunctionName, source: string): void {
  for (const { 1: number, index } of source.matchAll(TOKENS)) {
    if (number === undefined) continue
    const line = source.slice(0, index).split('\n').length
    throw new UserFunctionError({
      kind: 'functionThrew',
      name,
      line,
      message: `${number} is not there: ${BIGINT_UNSUPPORTED_MESSAGE}`,
    })
  }
}

/** The messages with which the interpreter stops a function. */
const INTERPRETER_LIMITS: ReadonlyMap<string, SandboxLimit> = new Map([
  ['interrupted', 'steps'],
  ['out of memory', 'memory'],
  ['stack overflow', 'stack'],
])

function failureOf(name: JobFunctionName, thrown: unknown): UserFunctionFailure {
  const fields = Object(thrown) as { message?: unknown; stack?: unknown }
  const message = textOf(fields.message ?? thrown).slice(0, MAX_EXCEPTION_MESSAGE_LENGTH)
  const line = lineIn(textOf(fields.stack), name)
  const limit = INTERPRETER_LIMITS.get(message)
  return limit ? { kind: 'functionStopped', name, line, limit } : { kind: 'functionThrew', name, line, message }
}

/** `String` throws for an object whose `toString` is not a function. */
function textOf(value: unknown): string {
  try {
    return String(value)
  } catch {
    return typeof value
  }
}

/** The innermost line of the user's function in a stack trace. */
function lineIn(stack: string, name: JobFunctionName): number | null {
  const digits = new RegExp(`\\b${name}:(\\d{1,9})`).exec(stack)?.[1]
  return digits === undefined ? null : Number(digits)
}
