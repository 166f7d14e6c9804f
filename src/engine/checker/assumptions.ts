import { areEqualAsJson } from '../record/difference.ts'
import type { ScenarioAction } from '../scenario/scenario.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckBounds } from './modelCheckSpec.ts'
import { MAX_RANDOM_CHOICE_OUTCOMES } from './nodeTransitions.ts'
import {
  choosePartialOrderReduction,
  type ModelCheckQuery,
  resolveModelCheckSpec,
  symmetryClassesOf,
} from './stateSpace.ts'

const REDUCTION_RULES = {
  ampleSets:
    'If the order of some events cannot affect the invariant, the search tries only one order (partial-order reduction with ample sets).',
  sleepSets:
    'If two events at different nodes lead to the same state in either order, the search tries only one order (partial-order reduction with sleep sets).',
} as const

/** Returns sentences that describe which runs a search covers and which it omits. */
export function describeModelCheckAssumptions<S, M, T, C>(query: Omit<ModelCheckQuery<S, M, T, C>, 'run'>): string[] {
  const { scenario, settles } = query
  const { may = [] } = scenario
  const spec = resolveModelCheckSpec(query)
  const { rules = [], may: usual, mayDescription, hasUnlimitedRounds = false, isFullyAsynchronous, isFifo } = spec
  const method = choosePartialOrderReduction(query, spec)
  const bounds = { ...DEFAULT_MODEL_CHECK_BOUNDS, ...query.bounds }
  const { losses, duplicates, crashes } = bounds
  const faultLimits = [
    ...(losses > 0 ? [times(losses, 'message is lost', 'messages are lost')] : []),
    ...(duplicates > 0 ? [times(duplicates, 'message is duplicated', 'messages are duplicated')] : []),
    ...(crashes > 0 ? [times(crashes, 'node crashes', 'nodes crash')] : []),
  ]
  return [
    settles
      ? 'Each action finishes before the next one starts, and its messages arrive in the order in which they were sent.'
      : isFifo
        ? 'Messages from one node to another arrive in the order in which they were sent (FIFO). The oldest message of any channel may arrive next.'
        : `Any message in flight may arrive next.${isFullyAsynchronous ? '' : ' A node may start an action whenever it is not waiting for a reply.'}`,
    ...(may.length === 0
      ? []
      : [
          `These actions may happen at any time and any number of times: ${(areEqualAsJson(may, usual) && mayDescription) || may.map(describeAction).join(', ')}.`,
        ]),
    ...(isFullyAsynchronous ? [describeAsynchronousTimers(bounds)] : describeTimers(bounds, hasUnlimitedRounds)),
    faultLimits.length === 0
      ? 'No message is lost and no node crashes, unless the scenario says so.'
      : `At most ${faultLimits.join(', ')}.${isFullyAsynchronous ? '' : ' Messages in flight to a crashed node are lost.'}`,
    ...(losses + duplicates > 0 && !isFullyAsynchronous
      ? ['A message that a node sends to itself is never lost or duplicated.']
      : []),
    ...(settles === true ? ['If an action cannot finish, the search continues without waiting for it.'] : []),
    isFullyAsynchronous
      ? 'A crashed node may recover at any time. A message to that node may be lost, or may arrive after the recovery.'
      : 'Equivalent states are counted as one. For example, a late reply to a completed operation does not create a new state.',
    ...symmetryClassesOf(spec, settles === true)
      .filter((nodes) => nodes.length > 1)
      .map(
        (nodes) =>
          `Nodes ${nodes.join(', ')} are interchangeable. Two states count as one if they differ only by swapping these nodes.`,
      ),
    ...(method === undefined ? [] : [REDUCTION_RULES[method]]),
    ...(spec.reduction?.postponesIgnoredMessages
      ? [
          'A message stays in flight while its delivery would change nothing. A lost message is treated as one that never arrives.',
        ]
      : []),
    isFullyAsynchronous
      ? 'The search tries every outcome of every random choice.'
      : `If a random value, such as a message delay, has more than ${MAX_RANDOM_CHOICE_OUTCOMES} possible outcomes, the search tries only one of them.`,
    ...rules,
  ]
}

/** For example `stabilize (any node)` or `join (node 31)`. */
const describeAction = ({ do: verb, node }: ScenarioAction) =>
  node === undefined ? verb : `${verb} (${node === 'all' ? 'any node' : `node ${node}`})`

const times = (count: number, one: string, many: string): string => (count === 1 ? `one ${one}` : `${count} ${many}`)

function describeTimers({ timeouts, rounds }: ModelCheckBounds, hasUnlimitedRounds: boolean): string[] {
  return [
    timeouts === 0
      ? 'A request times out only when its reply can no longer arrive.'
      : `At most ${times(timeouts, 'timer fires', 'timers fire')} early, for example while the reply to a request is still in flight. Any other request times out only when its reply can no longer arrive.`,
    hasUnlimitedRounds
      ? 'Periodic timers fire any number of times, but only when no message is in flight.'
      : rounds === 0
        ? 'Periodic timers, which start regular work such as heartbeats, never fire.'
        : `Periodic timers fire ${timeouts === 0 ? 'only when no message is in flight, and ' : ''}at most ${rounds === 1 ? 'once' : `${rounds} times`} in total.`,
  ]
}

const describeAsynchronousTimers = ({ timeouts }: ModelCheckBounds): string =>
  timeouts === 0
    ? 'No timer fires.'
    : `A timer may fire at any time, whatever its delay, even while messages are in flight. At most ${times(timeouts, 'timer fires', 'timers fire')} in a run, counted over all nodes.`
