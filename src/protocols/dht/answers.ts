import type { UserOperation } from '../../engine/kernel/world.ts'
import type { Id } from './identifiers.ts'

/** A user's request to a node of a distributed hash table. */
export interface Question {
  readonly do: 'lookup' | 'get' | 'put'
  readonly key: Id
  readonly from: Id
}

/** The result of a user's operation. `owner` is null if the lookup failed. */
export interface Answer {
  readonly owner: Id | null
  readonly path: readonly Id[]
  readonly value: string | null
  readonly skipped?: number
  readonly timeouts?: number
  readonly lastTimeouts?: number
}

export const NO_ANSWER: Answer = { owner: null, path: [], value: null }

/** Whether a result was correct, checked against the global state at the moment when it was returned. */
export interface Judgement {
  readonly ok: boolean
}

/** An operation with its result and verdict, as listed in a run's result. */
export interface JudgedLookup extends Question, Judgement {
  readonly owner: Id | null
  readonly path: readonly Id[]
  readonly hops: number | null
  readonly timeouts?: number
  readonly value: string | null
}

export function judgedLookup({ description, result, judgement }: UserOperation): JudgedLookup {
  const question = description as Question
  const answer = result as Answer | undefined
  const owner = answer?.owner ?? null
  const isFound = answer !== undefined && owner !== null
  const timeouts = (answer?.timeouts ?? 0) + (answer?.lastTimeouts ?? 0)
  return {
    ...question,
    owner,
    path: isFound ? pathTo(owner, answer.path) : [question.from],
    hops: isFound ? hopsTo(owner, answer) : null,
    ...(timeouts > 0 ? { timeouts } : {}),
    value: answer?.value ?? null,
    ok: (judgement as Judgement | undefined)?.ok ?? false,
  }
}

type Way = Pick<Answer, 'path' | 'skipped'>

/** Returns the path from the start node to the owner, including both. */
export function pathTo(owner: Id, path: readonly Id[]): readonly Id[] {
  return path[path.length - 1] === owner ? path : [...path, owner]
}

/** Returns the number of hops, including the last hop to the owner. */
export function hopsTo(owner: Id, { path, skipped }: Way): number {
  // If the path was truncated, the owner is among the omitted nodes.
  return skipped === undefined ? pathTo(owner, path).length - 1 : path.length - 1 + skipped
}

/** "3 hops", "1 hop". */
export function hopsText(hops: number): string {
  return `${hops} ${hops === 1 ? 'hop' : 'hops'}`
}
