import { distinctItems } from '../../engine/text/collections.ts'
import { type DhtId, inOpenInterval } from '../../protocols/dht/identifiers.ts'
import { fingersOnPracticeRing, firstNodeAtOrAfter, type PracticeRing } from './ring.ts'
import { formatIdsWithNoun } from './ringText.ts'
import { explainIfNodeNotOnRing } from './successorMistakes.ts'

export interface LookupPathQuestion extends PracticeRing {
  readonly from: DhtId
  readonly key: DhtId
}

const distinctFingers = (ring: PracticeRing, node: DhtId): DhtId[] => distinctItems(fingersOnPracticeRing(ring, node))

/** Gives the reason why `node` forwards the lookup to `next`. The text ends with the next node. */
export function explainLookupHop(task: LookupPathQuestion, node: DhtId, next: DhtId): string {
  const { key } = task
  return next === firstNodeAtOrAfter(task, key) && next === firstNodeAtOrAfter(task, node + 1)
    ? `Key ${key} lies in (${node}, ${next}], so node ${node} forwards the lookup to its successor, node ${next}.`
    : task.rule === 'successor'
      ? `Node ${node} uses no fingers, so it forwards the lookup to its successor, node ${next}.`
      : `The fingers of node ${node} point to ${formatIdsWithNoun('node', distinctFingers(task, node))}. The farthest finger ${task.rule === 'atMostKey' ? 'at or ' : ''}before key ${key} is node ${next}.`
}

/** Explains the first difference between the student's path and the right path. */
export function explainWrongLookupPath(
  task: LookupPathQuestion,
  path: readonly DhtId[],
  entered: readonly number[],
): string | undefined {
  const { from, key } = task
  if (entered[0] !== from) return `The path must begin with the starting node, node ${from}.`
  const index = path.findIndex((node, i) => node !== entered[i])
  if (path.length === 1 && entered.length > 1)
    return `Node ${from} owns key ${key} itself, so it does not forward the lookup.`
  if (index < 0)
    return entered.length > path.length
      ? `The path ends at the owner, node ${path.at(-1)}. The reply is not part of the path.`
      : undefined
  const [node, right, chosen] = [path[index - 1] as DhtId, path[index] as DhtId, entered[index]]
  const isLastHop = index === path.length - 1
  if (chosen === undefined)
    return isLastHop
      ? `Node ${node} is the predecessor of key ${key}. The path has one more hop, to the owner.`
      : `Your path stops at node ${node}, which does not own key ${key}.`
  return (
    explainIfNodeNotOnRing(task, chosen) ??
    (isLastHop || task.rule === 'successor'
      ? explainLookupHop(task, node, right)
      : diagnoseFingerHop(task, node, right, chosen))
  )
}

function diagnoseFingerHop(task: LookupPathQuestion, node: DhtId, right: DhtId, chosen: DhtId): string {
  const { key } = task
  const fingers = distinctFingers(task, node)
  if (chosen === node) return `Node ${node} does not forward the lookup to itself.`
  if (!fingers.includes(chosen))
    return `Node ${node} cannot forward the lookup to node ${chosen}, because none of its fingers points there.`
  if (chosen === key)
    return `Node ${chosen} is exactly at key ${key}, but node ${node} must choose a finger strictly before the key.`
  if (!inOpenInterval(chosen, node, key))
    return `Node ${chosen} is a finger of node ${node}, but it lies after key ${key}. A finger must not pass the key.`
  if (chosen > node && right < node)
    return `Node ${node} can go farther than node ${chosen}. Its fingers wrap around past ID 0, and node ${right} still lies before key ${key}.`
  return chosen === fingers[0]
    ? `Node ${chosen} is only the successor of node ${node}. The finger to node ${right} gets closer to key ${key}.`
    : `Node ${chosen} lies before key ${key}, but the finger from node ${node} to node ${right} gets closer to the key.`
}
