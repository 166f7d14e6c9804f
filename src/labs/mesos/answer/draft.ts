import { create } from 'zustand'
import type { World } from '../../../engine/kernel/world.ts'
import type { Action } from '../../../engine/scenario/scenario.ts'
import { plan } from '../../../protocols/mesos/framework/placement.ts'
import {
  amountOf,
  fits,
  type Kind,
  kindsOf,
  minus,
  NOTHING,
  type Resources,
} from '../../../protocols/mesos/resources.ts'
import type { FrameworkState, MesosState, Task } from '../../../protocols/mesos/state.ts'
import { type OpenAnswer, openAnswers, refusalOf } from '../picture/answers.ts'

/** An answer that the user is putting together. Nothing of it is in the run before it is sent. */
export interface Draft {
  readonly framework: string
  /** The offers that it is the answer to. */
  readonly offers: string
  /** By task, in the order in which they were placed: the agent that it is to run on. */
  readonly places: Readonly<Record<string, string>>
  /** The task that the user has taken up, and the agent that it is held over. */
  readonly held: string | undefined
  readonly over: string | undefined
  /** For how long what is left is not to be offered again. */
  readonly refuse_s: number
}

/** The answer that is being put together. It outlasts a look at another step. */
export const useDraft = create<{ readonly draft: Draft | undefined }>(() => ({ draft: undefined }))

/** Opens the offers of a framework, to answer them. */
export function beginAnswer({ framework, offers, refuse_s }: OpenAnswer): void {
  const draft = { framework, offers, places: {}, held: undefined, over: undefined, refuse_s }
  useDraft.setState({ draft })
}

export function changeDraft(change: Partial<Draft>): void {
  useDraft.setState(({ draft }) => ({ draft: draft && { ...draft, ...change } }))
}

export function leaveAnswer(): void {
  useDraft.setState({ draft: undefined })
}

/** The offers that a draft answers, where they are open. */
export function answeredBy(draft: Draft | undefined, world: World<MesosState>): OpenAnswer | undefined {
  if (draft === undefined) return undefined
  return openAnswers(world).find(({ framework, offers }) => framework === draft.framework && offers === draft.offers)
}

/** What the placed tasks leave of each agent: it goes back to the master. */
export function leftOf({ offered, waiting }: OpenAnswer, places: Draft['places']): Map<string, Resources> {
  const left = new Map(offered)
  for (const [name, task] of waiting) {
    const agent = places[name]
    if (agent !== undefined) left.set(agent, minus(left.get(agent) ?? NOTHING, task))
  }
  return left
}

/** What comes of putting a task onto an agent, beside what is placed already. */
export interface Effect {
  readonly isPossible: boolean
  /** What is left there then; where it is not possible, what is left now. */
  readonly left: Resources
  /** What it takes the last of. */
  readonly spent: readonly Kind[]
  /** Tasks that have a place now and would have none. */
  readonly stranded: readonly string[]
  /** Other agents that have room for it. */
  readonly others: readonly string[]
}

export function effectOf(answer: OpenAnswer, places: Draft['places'], name: string, agent: string): Effect {
  const { [name]: _, ...others } = places
  const before = leftOf(answer, others)
  const task = taskOf(answer, name)
  const room = before.get(agent) ?? NOTHING
  const isPossible = fits(task, room)
  const left = isPossible ? minus(room, task) : room
  const after = new Map(before).set(agent, left)
  const open = answer.waiting.filter(([one]) => one !== name && others[one] === undefined)
  return {
    isPossible,
    left,
    spent: isPossible ? kindsOf(task).filter((kind) => amountOf(task, kind) > 0 && amountOf(left, kind) === 0) : [],
    stranded: open
      .filter(([, one]) => agentsFor(one, before).length > 0 && agentsFor(one, after).length === 0)
      .map(([one]) => one),
    others: agentsFor(task, before).filter((one) => one !== agent),
  }
}

export const taskOf = ({ waiting }: OpenAnswer, name: string): Task =>
  (waiting.find(([one]) => one === name) as (typeof waiting)[number])[1]

/** The agents with room for a task. */
export function agentsFor(task: Resources, left: ReadonlyMap<string, Resources>): string[] {
  return [...left].flatMap(([agent, room]) => (fits(task, room) ? [agent] : []))
}

/** Places what fits beside what the user has placed, as a greedy scheduler does. */
export function placeTheRest(answer: OpenAnswer, places: Draft['places'], state: FrameworkState): Draft['places'] {
  const parts = [...leftOf(answer, places)].map(([agent, room]) => ({ agent, ...room }))
  const queue = state.queue.filter((name) => places[name] === undefined)
  const { launches } = plan({ ...state, queue, policy: 'greedy', tasksPerOffer: null }, parts)
  return { ...places, ...Object.fromEntries(launches.map(({ task, agent }) => [task, agent])) }
}

/** The draft as an action of the scenario: launches, or a refusal where there are none. */
export function actionOf(answer: OpenAnswer, { places, refuse_s }: Draft): Action {
  const launches = Object.entries(places).map(([task, agent]) => ({ task, agent }))
  return launches.length === 0
    ? { ...refusalOf(answer), refuse_s }
    : { do: 'accept', framework: answer.framework, launches, refuse_s }
}
