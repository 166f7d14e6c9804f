import { catchUserCodeError, UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { toJsonWithInfinity } from '../../../sandbox/jsonScript.ts'
import { createLazyInterpreter } from '../../../sandbox/lazyInterpreter.ts'
import { type ProtocolCallFailure, toProtocolCodeError } from './failures.ts'
import { CUSTOM_PROTOCOL_LIMITS } from './limits.ts'
import type { ProtocolModuleWithSnapshot } from './protocolInterpreter.ts'
import type {
  ProtocolHandlerCall,
  ProtocolHandlerInput,
  ProtocolHandlerResult,
  ProtocolJsonValue,
  ProtocolModule,
  ProtocolNodeState,
  ProtocolViewFunctionName,
  SourceLineRange,
  StatePathReadByInvariant,
} from './types.ts'

/** The cache is small, because each module holds a snapshot of the interpreter's memory, usually about 0.5 MB. */
const MAX_CACHED_MODULES = 8

const interpreter = createLazyInterpreter(async () =>
  (await import('./protocolInterpreter.ts')).ProtocolInterpreter.load(),
)
/** The evaluated modules, keyed by source code. Errors are cached too, because detecting an infinite loop is slow. */
const cache = new Map<string, ProtocolModuleWithSnapshot | UserCodeError>()

/** Loads the interpreter. The other functions are synchronous, so this must finish first. */
export const loadProtocolSandbox = interpreter.load

/** Evaluates and validates a module, or takes it from a cache. Throws a `UserCodeError`. */
export const loadProtocolModule = (source: string): ProtocolModule => getEvaluated(source).module

/** Runs one handler. A handler that the module does not define changes nothing. Throws a `UserCodeError`. */
export function runProtocolHandler(module: ProtocolModule, call: ProtocolHandlerCall): ProtocolHandlerResult {
  const { node, state, input } = call
  const lines = findHandlerSourceRange(module, input)
  if (lines === undefined) return { state, effects: [], work: 0 }
  const name = input.handler === 'command' ? `the command "${input.name}"` : input.handler
  const toError = (failure: ProtocolCallFailure) =>
    toProtocolCodeError(failure, `at node ${node} in ${name}`, lines.from)
  const evaluated = getEvaluated(module.source)
  const budget = { remaining: CUSTOM_PROTOCOL_LIMITS.workPerCall }
  // When the handler calls `ctx.choose` and `choices` has no answer yet, the sandbox stops it. We then get an answer
  // from `call.choose` and run the handler again from the start. So `call.choose` never runs inside the interpreter,
  // and may safely throw or use the sandbox itself.
  const choices: number[] = []
  for (;;) {
    const json = toJsonWithInfinity(withSortedKeys([node, state, input, choices]))
    const reply = withSortedKeys(interpreter.get().call(evaluated, { operation: 'handle', json, budget, toError })) as
      | Omit<ProtocolHandlerResult, 'work'>
      | { readonly options: readonly ProtocolJsonValue[] }
    if ('state' in reply) return { ...reply, work: CUSTOM_PROTOCOL_LIMITS.workPerCall - budget.remaining }
    const index = call.choose(reply.options)
    if (reply.options[index] === undefined) throw new RangeError(`ctx.choose has no option ${index}`)
    choices.push(index)
  }
}

/**
 * Returns whether each invariant holds, in the order of `module.invariants`, and the units of work that the call used.
 * The states are in the order of `module.nodes`. Throws a `UserCodeError`.
 */
export function checkProtocolInvariants(
  module: ProtocolModule,
  states: readonly ProtocolNodeState[],
  crashed: readonly string[] = [],
): { readonly results: readonly boolean[]; readonly work: number } {
  if (module.invariants.length === 0) return { results: [], work: 0 }
  const { reply, work } = callInvariants('check', module, states, crashed)
  return { results: reply as boolean[], work }
}

/** Returns the values that each invariant reads, or undefined if the invariants exceed a limit of the sandbox. */
export function findValuesReadByInvariants(
  module: ProtocolModule,
  states: readonly ProtocolNodeState[],
): readonly (readonly StatePathReadByInvariant[])[] | undefined {
  const outcome = catchUserCodeError(() => callInvariants('trace', module, states))
  return outcome instanceof UserCodeError ? undefined : (outcome.reply as StatePathReadByInvariant[][])
}

/**
 * Throws a `UserCodeError` if an invariant throws on the initial states, or if it treats its argument (the array of all
 * states) as the state of one node.
 */
export function validateProtocolInvariants(module: ProtocolModule): void {
  const traces = findValuesReadByInvariants(module, module.initialStates) ?? []
  for (const [i, { name, lines }] of module.invariants.entries()) {
    const field = traces[i]?.find(({ path: [key = '0'] }) => key !== 'length' && Number.isNaN(Number(key)))?.path[0]
    if (field === undefined) continue
    const problem = `The invariant "${name}" reads the field ${field} of its argument, which is an array with the states of all nodes.`
    throw new UserCodeError(`${problem} Write (all) => all.every((state) => …) or ([a, b]) => a.count === b.count.`, {
      line: lines.from,
    })
  }
  checkProtocolInvariants(module, module.initialStates)
}

function callInvariants(
  operation: 'check' | 'trace',
  module: ProtocolModule,
  states: readonly ProtocolNodeState[],
  crashed: readonly string[] = [],
) {
  const toError = (failure: ProtocolCallFailure) => {
    const invariant = module.invariants[failure.invariant ?? -1]
    const location = invariant === undefined ? 'in an invariant' : `in the invariant "${invariant.name}"`
    return toProtocolCodeError(failure, location, invariant?.lines.from)
  }
  const budget = { remaining: CUSTOM_PROTOCOL_LIMITS.workPerCall }
  const json = toJsonWithInfinity(withSortedKeys([states, crashed]))
  const reply = interpreter.get().call(getEvaluated(module.source), { operation, json, budget, toError })
  return { reply, work: CUSTOM_PROTOCOL_LIMITS.workPerCall - budget.remaining }
}

/**
 * Returns the text of the module's `conclusion`. Returns '' if there is none, or if it reads a list of `run` that is too
 * long for the sandbox. Throws a `UserCodeError`.
 */
export function runProtocolConclusion(module: ProtocolModule, states: readonly unknown[], run: object): string {
  const lines = module.handlers.conclusion
  if (lines === undefined) return ''
  const lists = Object.entries(run).map(([key, value]) => [
    key,
    Array.isArray(value) && !fitsInSandbox(value) ? null : value,
  ])
  return interpreter.get().call(getEvaluated(module.source), {
    operation: 'conclude',
    json: toJsonWithInfinity([withSortedKeys(states), Object.fromEntries(lists)]),
    budget: { remaining: CUSTOM_PROTOCOL_LIMITS.workPerCall },
    toError: (failure) => toProtocolCodeError(failure, undefined, lines.from),
  }) as string
}

/** Calls a function that the module's `view` defines, and returns its unchecked result. Throws a `UserCodeError`. */
export function runProtocolViewFunction(
  module: ProtocolModule,
  name: ProtocolViewFunctionName,
  args: readonly unknown[],
): unknown {
  const reply = interpreter.get().call(getEvaluated(module.source), {
    operation: 'view',
    json: toJsonWithInfinity(withSortedKeys([name, ...args])),
    budget: { remaining: CUSTOM_PROTOCOL_LIMITS.workPerViewCall },
    toError: (failure) => toProtocolCodeError(failure, undefined, module.view[name]?.from),
  })
  return (reply as unknown[])[0]
}

/** The whole history of a long run would not fit in the sandbox's memory. */
function fitsInSandbox(items: readonly unknown[]): boolean {
  let characters = 0
  return items.every((item) => {
    characters += JSON.stringify(item).length
    return characters <= CUSTOM_PROTOCOL_LIMITS.historyCharacters
  })
}

/** Returns the lines of the function that handles an input, or undefined if the module has no such handler. */
export function findHandlerSourceRange(
  module: ProtocolModule,
  input: ProtocolHandlerInput,
): SourceLineRange | undefined {
  if (input.handler !== 'command') return module.handlers[input.handler]
  const command = findByName(module.commands, input.name)
  if (command === undefined) throw new UserCodeError(`The protocol has no command "${input.name}".`)
  return command.lines
}

/**
 * Returns a deep copy with sorted keys. The model checker treats states that differ only in key order as equal, so the
 * user's code must not be able to tell them apart.
 */
function withSortedKeys<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(withSortedKeys) as T
  const sorted = {} as T
  for (const key of Object.keys(value).sort() as (keyof T)[]) sorted[key] = withSortedKeys(value[key])
  return sorted
}

function getEvaluated(source: string): ProtocolModuleWithSnapshot {
  if (source.length > CUSTOM_PROTOCOL_LIMITS.sourceCharacters)
    throw new UserCodeError(`The protocol is longer than ${CUSTOM_PROTOCOL_LIMITS.sourceCharacters} characters.`)
  let entry = cache.get(source)
  if (entry === undefined) {
    entry = catchUserCodeError(() => evaluate(source))
    if (cache.size >= MAX_CACHED_MODULES) cache.delete(cache.keys().next().value as string)
    cache.set(source, entry)
  }
  if (entry instanceof UserCodeError) throw entry
  return entry
}

function evaluate(source: string): ProtocolModuleWithSnapshot {
  const { module, ...rest } = interpreter.get().evaluate(source)
  return { module: { ...module, initialStates: withSortedKeys(module.initialStates) }, ...rest }
}
