import type { Step } from '../../../engine/record/step.ts'
import { findUnavailableDhtKeys } from '../../../narration/dht/story/keyValues.ts'
import type { ChordFact } from '../../../protocols/chord/facts.ts'
import { type DhtId, inHalfOpenInterval, inOpenInterval } from '../../../protocols/dht/identifiers.ts'
import type { ChordFrame } from '../typedRun.ts'

/** An interval of identifiers that the figure shades, because the step's sentence is about it. */
export interface ShadedInterval {
  readonly from: DhtId
  readonly to: DhtId
  /** The interval in mathematical notation, such as "(44, 58]". */
  readonly notation: string
  readonly includedEnd: 'from' | 'to' | 'none'
  /** The words that introduce the notation, such as "key 37 is in". */
  readonly heading: string
  /** A `failed` interval holds unavailable keys. It colors only the ring, and has no sector and no caption. */
  readonly tone: 'message' | 'key' | 'strong' | 'failed'
  /** True if the step tested an identifier that lies outside the interval. */
  readonly isMissed?: boolean
  /** True if an earlier step has already shown the interval, so that its sector does not open again. */
  readonly isKept?: boolean
}

function describeTest(subject: string, isInside: boolean, from: DhtId, to: DhtId, bracket: ')' | ']'): ShadedInterval {
  const heading = `${subject} is ${isInside ? 'in' : 'not in'}`
  const includedEnd = bracket === ']' ? 'to' : 'none'
  return { from, to, notation: `(${from}, ${to}${bracket}`, includedEnd, heading, tone: 'message', isMissed: !isInside }
}

/** Returns a node's key range, or undefined if the node has no predecessor. */
export function getKeyRangeInterval(node: DhtId, predecessor: DhtId | null | undefined): ShadedInterval | undefined {
  if (predecessor == null) return undefined
  return {
    from: predecessor,
    to: node,
    notation: `(${predecessor}, ${node}]`,
    includedEnd: 'to',
    heading: `node ${node} owns`,
    tone: 'key',
  }
}

/** If all unavailable keys lie in the key range of one crashed node, returns that range. */
export function findUnavailableKeyRange(frame: ChordFrame): ShadedInterval | undefined {
  const { keys, holders } = findUnavailableDhtKeys(frame)
  const range = holders
    .map((id) => getKeyRangeInterval(id, frame.state(id)?.predecessor))
    .find((one) => one && keys.every((key) => inHalfOpenInterval(key, one.from, one.to)))
  return range && { ...range, tone: 'failed' }
}

/** Returns the interval that decided a step, or undefined if the step tested none. */
export function findIntervalTestedInStep(
  step: Step | undefined,
  recording: ChordFrame['recording'],
): ShadedInterval | undefined {
  const facts = (step?.facts ?? []) as readonly ChordFact[]
  // The sender's test is the reason for a joining node's successor.
  if (step?.causedBy && facts.some(({ kind }) => kind === 'successorFound')) {
    const tested = findIntervalTestedInStep(recording.step(step.causedBy), recording)
    return tested && { ...tested, isKept: true }
  }
  // If the node went on to search its fingers, then the finger table explains the step.
  if (facts.some((fact) => 'hop' in fact && fact.hop.tested !== undefined)) return undefined
  return facts.flatMap((fact) => getIntervalOfFact(fact, step?.node as DhtId) ?? []).at(-1)
}

function getIntervalOfFact(fact: ChordFact, self: DhtId): ShadedInterval | undefined {
  const describeNeighborTest = (node: DhtId | null, from: DhtId | null, to: DhtId) =>
    node === null || from === null
      ? undefined
      : describeTest(`node ${node}`, inOpenInterval(node, from, to), from, to, ')')
  switch (fact.kind) {
    case 'joinRangeTested':
      return describeTest(`identifier ${fact.joining}`, fact.isInside, self, fact.successor, ']')
    case 'hopChosen':
    case 'hopSuggested': {
      const { key, next } = fact.hop
      if (fact.query.do === 'finger' || next === self) return undefined
      const subject = `${fact.query.do === 'join' ? 'identifier' : 'key'} ${key}`
      return describeTest(subject, inHalfOpenInterval(key, self, next), self, next, ']')
    }
    case 'stabilized':
    case 'closerSuccessorTested':
      // In a stable ring the successor names this node as its predecessor, and there is nothing to decide.
      return fact.x === self ? undefined : describeNeighborTest(fact.x, self, fact.successor)
    case 'notified':
    case 'candidateTested':
      return fact.candidate === fact.predecessor
        ? undefined
        : describeNeighborTest(fact.candidate, fact.predecessor, self)
    case 'queryServed': {
      const { predecessor, answer } = fact
      const isOwner = predecessor !== null && inHalfOpenInterval(answer.query.key, predecessor, self)
      return isOwner ? getKeyRangeInterval(self, predecessor) : undefined
    }
    default:
      return undefined
  }
}
