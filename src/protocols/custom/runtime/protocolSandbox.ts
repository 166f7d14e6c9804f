import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import type { SandboxWorkBudget } from '../../../sandbox/failures.ts'
import { PROTOCOL_RUN_WORK_FAILURE, type ProtocolCallFailure, toProtocolCodeError } from './failures.ts'
import { PROTOCOL_LIMITS } from './limits.ts'
import type { EvaluatedProtocol, ProtocolInterpreter } from './protocolInterpreter.ts'
import type {
  ProtocolHandlerCall,
  ProtocolHandlerInput,
  ProtocolHandlerResult,
  ProtocolJson,
  ProtocolModule,
  ProtocolNodeState,
  SourceLineRange,
} from './types.ts'

/** Each entry holds a snapshot of the interpreter's memory, usually about 0.5 MB. */
const MAX_CACHED_MODULES = 8

let interpreter: ProtocolInterpreter | undefined
let loading: Promise<ProtocolInterpreter> | undefined
/** Keyed by source. Errors are cached too, because finding an infinite loop takes time. */
const cache = new Map<string, EvaluatedProtocol | UserCodeError>()

/** Loads the interpreter. The other functions are synchronous, so this must finish first. */
export async function loadProtocolSandbox(): Promise<void> {
  loading ??= import('./protocolInterpreter.ts').then(({ ProtocolInterpreter }) => ProtocolInterpreter.load())
  try {
    interpreter = await loading
  } catch (error) {
    loading = undefined
    throw error
  }
}

/** Evaluates and validates a module, or takes it from a cache. Throws a `UserCodeError`. */
export const loadProtocolModule = (source: string): ProtocolModule => getEvaluated(source).module

/** Runs one handler. A handler that the module does not define changes nothing. Throws a `UserCodeError`. */
export function runProtocolHandler(module: ProtocolModule, call: ProtocolHandlerCall): ProtocolHandlerResult {
  const { node, state, input } = call
  const lines = findHandlerLines(module, input)
  if (lines === undefined) return { state, effects: [], work: 0 }
  const name = input.handler === 'command' ? `the command "${input.name}"` : input.handler
  const toError = (failure: ProtocolCallFailure) =>
    toProtocolCodeError(failure, `at node ${node} in ${name}`, lines.from)
  const { snapshot } = getEvaluated(module.source)
  const budget = { remaining: PROTOCOL_LIMITS.workPerCall }
  // A handler stops at the first choice that has no answer yet, and then starts again. The driver's `choose` therefore
  // never runs inside the interpreter, and it is free to throw or to call the sandbox itself.
  const choices: number[] = []
  for (;;) {
    const json = JSON.stringify(withSortedKeys([node, state, input, choices]))
    const reply = withSortedKeys(getInterpreter().call(snapshot, { operation: 'handle', json, budget, toError })) as
      | Omit<ProtocolHandlerResult, 'work'>
      | { readonly options: readonly ProtocolJson[] }
    if ('state' in reply) return { ...reply, work: chargeRun(call.budget, budget) }
    const index = call.choose(reply.options)
    if (reply.options[index] === undefined) throw new RangeError(`ctx.choose has no option ${index}`)
    choices.push(index)
  }
}

/**
 * Returns whether each invariant holds, in the order of `module.invariants`. The states are in the order of
 * `module.nodes`. Throws a `UserCodeError`.
 */
export function checkProtocolInvariants(
  module: ProtocolModule,
  states: readonly ProtocolNodeState[],
  runBudget?: SandboxWorkBudget,
): readonly boolean[] {
  if (module.invariants.length === 0) return []
  const toError = (failure: ProtocolCallFailure) => {
    const invariant = module.invariants[failure.invariant ?? -1]
    const location = invariant === undefined ? 'in an invariant' : `in the invariant "${invariant.name}"`
    return toProtocolCodeError(failure, location, invariant?.lines.from)
  }
  const { snapshot } = getEvaluated(module.source)
  const budget = { remaining: PROTOCOL_LIMITS.workPerCall }
  const json = JSON.stringify(withSortedKeys(states))
  const verdicts = getInterpreter().call(snapshot, { operation: 'check', json, budget, toError })
  chargeRun(runBudget, budget)
  return verdicts as boolean[]
}

export const createProtocolWorkBudget = (): SandboxWorkBudget => ({ remaining: PROTOCOL_LIMITS.workPerRun })

function findHandlerLines(module: ProtocolModule, input: ProtocolHandlerInput): SourceLineRange | undefined {
  if (input.handler !== 'command') return module.handlers[input.handler]
  const command = module.commands.find(({ name }) => name === input.name)
  if (command === undefined) throw new UserCodeError(`The protocol has no command "${input.name}".`)
  return command.lines
}

/** Subtracts the work of one call from the budget of its run, and returns that work. */
function chargeRun(run: SandboxWorkBudget | undefined, call: SandboxWorkBudget): number {
  const work = PROTOCOL_LIMITS.workPerCall - call.remaining
  if (run === undefined) return work
  run.remaining -= work
  if (run.remaining < 0) throw toProtocolCodeError(PROTOCOL_RUN_WORK_FAILURE)
  return work
}

/**
 * Code can observe the order of keys, but the model checker treats states that differ only in that order as one state.
 * Sorting makes them the same for the code too.
 */
function withSortedKeys<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(withSortedKeys) as T
  const sorted = {} as T
  for (const key of Object.keys(value).sort() as (keyof T)[]) sorted[key] = withSortedKeys(value[key])
  return sorted
}

function getInterpreter(): ProtocolInterpreter {
  if (interpreter === undefined) throw new Error('The JavaScript interpreter is not loaded')
  return interpreter
}

function getEvaluated(source: string): EvaluatedProtocol {
  if (source.length > PROTOCOL_LIMITS.sourceCharacters)
    throw new UserCodeError(`The protocol is longer than ${PROTOCOL_LIMITS.sourceCharacters} characters.`)
  let entry = cache.get(source)
  if (entry === undefined) {
    entry = evaluate(source)
    if (cache.size >= MAX_CACHED_MODULES) cache.delete(cache.keys().next().value as string)
    cache.set(source, entry)
  }
  if (entry instanceof UserCodeError) throw entry
  return entry
}

function evaluate(source: string): EvaluatedProtocol | UserCodeError {
  try {
    const { module, snapshot } = getInterpreter().evaluate(source)
    return { module: { ...module, initialStates: withSortedKeys(module.initialStates) }, snapshot }
  } catch (error) {
    if (error instanceof UserCodeError) return error
    throw error
  }
}
