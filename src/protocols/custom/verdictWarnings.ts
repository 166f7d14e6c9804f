import type { ExploredNodeStates } from '../../engine/checker/modelCheckSpec.ts'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { createArray, distinctItems, isObjectOrArray } from '../../engine/text/collections.ts'
import { checkProtocolInvariants, findValuesReadByInvariants } from './runtime/protocolSandbox.ts'
import type { ProtocolModule, StatePathReadByInvariant } from './runtime/types.ts'
import type { CustomNodeState } from './state.ts'

/**
 * To find the fields that an invariant reads, it is run on this many combinations of node states. One combination is
 * not enough, because an invariant may read a field only in some states.
 */
const TRACED_COMBINATIONS = 16
const MAX_LISTED_FIELDS = 4

type StatesByNode = ExploredNodeStates<CustomNodeState>['statesByNode']

/** Returns the reasons why a verdict on a user's protocol may not mean what the user thinks. */
export function findWarningsAboutInvariantResults(
  module: ProtocolModule,
  property: string | undefined,
  { holds, statesByNode }: ExploredNodeStates<CustomNodeState>,
): readonly string[] {
  const { initialStates, invariants, warnings } = module
  const isChecked = (name: string) => property === undefined || property === name
  if (!holds) {
    const { results } = checkProtocolInvariants(module, initialStates)
    const falseAtStart = invariants.filter(
      ({ name, isEndCondition }, i) => isChecked(name) && !isEndCondition && !results[i],
    )
    const explain = ({ name }: { name: string }) =>
      `The invariant "${name}" is already false for the states from init. An invariant must be true all the time. Put a condition on the end in "eventually".`
    return [...falseAtStart.map(explain), ...warnings]
  }
  if (statesByNode.every((states, node) => states.every((state) => areEqualAsJson(state, initialStates[node]))))
    return ['The state of every node keeps its value from init, so this result proves nothing.', ...warnings]
  const combinations = createArray(TRACED_COMBINATIONS, (i) =>
    statesByNode.map((states) => states[Math.floor(((i + 1) * (states.length - 1)) / TRACED_COMBINATIONS)] ?? {}),
  )
  const traces = [initialStates, ...combinations].map((states) => findValuesReadByInvariants(module, states))
  const ofInvariants = invariants.flatMap(({ name }, i) => {
    if (!isChecked(name)) return []
    const allReads = traces.flatMap((trace) => trace?.[i] ?? [])
    const initialReads = traces[0]?.[i]
    const problem =
      describeUnknownField(allReads, statesByNode, module) ??
      (initialReads && describeConstantReads(initialReads, statesByNode, module))
    return problem === undefined ? [] : [`The invariant "${name}" ${problem}`]
  })
  return [...ofInvariants, ...warnings]
}

function describeUnknownField(
  reads: readonly StatePathReadByInvariant[],
  statesByNode: StatesByNode,
  { nodes }: ProtocolModule,
) {
  const names = reads.flatMap(({ path }) => path).filter((key) => /^[A-Za-z_]/.test(key) && !nodes.includes(key))
  const unknown = new Set(names)
  const removeKnown = (value: unknown) => {
    if (!isObjectOrArray(value)) return
    for (const key of Object.getOwnPropertyNames(value)) unknown.delete(key)
    if (unknown.size > 0) Object.values(value).forEach(removeKnown)
  }
  removeKnown(statesByNode)
  const [field] = unknown
  return field && `reads the field ${field}, which no node ever has. Check its spelling, and the code that sets it.`
}

/**
 * Returns a warning if an invariant reads only values that never change. Checking the values that it reads in the
 * initial states is enough: while those stay the same, the invariant runs the same code and reads nothing else.
 */
function describeConstantReads(
  reads: readonly StatePathReadByInvariant[],
  statesByNode: StatesByNode,
  module: ProtocolModule,
) {
  const ofNodes = reads.filter(({ path }) => path.length > 0 && statesByNode[Number(path[0])] !== undefined)
  const isConstant = ofNodes.every((read) => {
    const node = Number(read.path[0])
    const initial = observe(module.initialStates[node], read)
    return statesByNode[node]?.every((state) => observe(state, read) === initial)
  })
  if (!isConstant) return undefined
  const fields = distinctItems(ofNodes.flatMap(({ path }) => path[1] ?? []))
  if (fields.length === 0) return 'reads no field of any state, so this result proves nothing about it.'
  const list = fields.slice(0, MAX_LISTED_FIELDS).join(', ') + (fields.length > MAX_LISTED_FIELDS ? ', …' : '')
  return `reads only values that never change (${list}). If they should change, this result proves nothing.`
}

/**
 * Returns, as a string, the value that an invariant sees in one read of a node's state. An object or array is reduced
 * to its type, plus its keys if the invariant listed them. Its field values are omitted, because reading a field is
 * tracked as a separate read.
 */
function observe(state: unknown, { path, isKeys }: StatePathReadByInvariant): unknown {
  const value = path.slice(1).reduce((outer, key) => (isObjectOrArray(outer) ? outer[key] : undefined), state)
  if (!isObjectOrArray(value)) return JSON.stringify(value)
  return `${Array.isArray(value) ? 'array' : 'object'} ${isKeys ? JSON.stringify(Object.keys(value)) : ''}`
}
