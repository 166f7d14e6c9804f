import { create } from 'zustand'
import { withoutItem } from '../../../engine/text/collections.ts'
import { planTaskLaunches } from '../../../protocols/mesos/framework/placement.ts'
import {
  NO_RESOURCES,
  nonzeroResourceKinds,
  type Resources,
  resourceAmount,
  resourcesFit,
  subtractResources,
  toAgentResources,
} from '../../../protocols/mesos/resources.ts'
import type { MesosActionInput } from '../../../protocols/mesos/scenario/config.ts'
import type { FrameworkState, FrameworkTask } from '../../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { findOffersAwaitingUser, type OfferAwaitingUser } from '../model/openOffers.ts'

/** Maps each task that the user has placed to its agent, in the order in which the tasks were placed. */
export type DraftTaskPlacements = Readonly<Record<string, string>>

/** The user's unfinished answer to an offer. It does not affect the run until it is sent. */
export interface UnsentOfferAnswer {
  readonly framework: string
  /** The IDs of the offers that this draft answers, joined into one string so that they are easy to compare. */
  readonly offers: string
  readonly places: DraftTaskPlacements
  /**
   * `held` is the task that the user is dragging or has clicked. `over` is the agent on which the user is about to
   * place it.
   */
  readonly held: string | undefined
  readonly over: string | undefined
  /** How long the unused resources must not be offered to this framework again, in seconds. */
  readonly refuse_s: number
}

/** The props that all parts of the answer editor receive. */
export interface OfferAnswerEditorPartProps {
  answer: OfferAwaitingUser
  draft: UnsentOfferAnswer
  /** Returns the short label of a task, such as "H1". */
  labelOf(task: string): string
}

/** The store for the current draft. The draft is kept while the user views another step. */
export const useUnsentOfferAnswer = create<{ readonly draft: UnsentOfferAnswer | undefined }>(() => ({
  draft: undefined,
}))

/** Starts an empty draft for a framework's open offers. */
export function openOfferAnswerEditor({ framework, offers, refuse_s }: OfferAwaitingUser): void {
  const draft = { framework, offers, places: {}, held: undefined, over: undefined, refuse_s }
  useUnsentOfferAnswer.setState({ draft })
}

export function editUnsentOfferAnswer(change: Partial<UnsentOfferAnswer>): void {
  useUnsentOfferAnswer.setState(({ draft }) => ({ draft: draft && { ...draft, ...change } }))
}

/** Deselects the task that the user is dragging or has clicked, and applies `change` to the draft. */
export function deselectWaitingTask(change: Partial<UnsentOfferAnswer> = {}): void {
  editUnsentOfferAnswer({ ...change, held: undefined, over: undefined })
}

export function closeOfferAnswerEditor(): void {
  useUnsentOfferAnswer.setState({ draft: undefined })
}

/** Returns the offers that a draft answers, or undefined if they are not waiting for an answer at this step. */
export function findOfferAnsweredByDraft(
  draft: UnsentOfferAnswer | undefined,
  world: MesosWorld,
): OfferAwaitingUser | undefined {
  if (draft === undefined) return undefined
  return findOffersAwaitingUser(world).find(
    ({ framework, offers }) => framework === draft.framework && offers === draft.offers,
  )
}

/** Returns each agent's offered resources minus the placed tasks. These resources go back to the master. */
export function getUnusedOfferedResources(
  { offered, waiting }: OfferAwaitingUser,
  placements: DraftTaskPlacements,
): Map<string, Resources> {
  const left = new Map(offered)
  for (const [name, task] of waiting) {
    const agent = placements[name]
    if (agent !== undefined) left.set(agent, subtractResources(left.get(agent) ?? NO_RESOURCES, task))
  }
  return left
}

/** Returns the effect of placing a task on an agent, given the tasks that are already placed. */
export function previewTaskPlacement(
  answer: OfferAwaitingUser,
  placements: DraftTaskPlacements,
  name: string,
  agent: string,
) {
  const { [name]: _, ...others } = placements
  const before = getUnusedOfferedResources(answer, others)
  const task = getWaitingTask(answer, name)
  const available = before.get(agent) ?? NO_RESOURCES
  const isPossible = resourcesFit(task, available)
  const left = isPossible ? subtractResources(available, task) : available
  const after = new Map(before).set(agent, left)
  const unplaced = answer.waiting.filter(([one]) => one !== name && others[one] === undefined)
  return {
    isPossible,
    /** The agent's remaining resources after the placement, or before it if the task does not fit. */
    left,
    /** The resource kinds of which the agent has nothing left after the placement. */
    spent: isPossible ? nonzeroResourceKinds(task).filter((kind) => resourceAmount(left, kind) === 0) : [],
    /** The unplaced tasks that fit on some agent now but would fit on none afterward. */
    stranded: unplaced
      .filter(
        ([, one]) =>
          findAgentsWithRoomForTask(one, before).length > 0 && findAgentsWithRoomForTask(one, after).length === 0,
      )
      .map(([one]) => one),
    /** The other agents on which the task fits. */
    others: withoutItem(findAgentsWithRoomForTask(task, before), agent),
  }
}

/**
 * Previews placing the task that the user holds on the agent under the pointer. Returns undefined if either is missing.
 */
export const previewPlacementOfDraggedTask = (answer: OfferAwaitingUser, { places, held, over }: UnsentOfferAnswer) =>
  held === undefined || over === undefined ? undefined : previewTaskPlacement(answer, places, held, over)

export const getWaitingTask = ({ waiting }: OfferAwaitingUser, name: string): FrameworkTask =>
  (waiting.find(([one]) => one === name) as (typeof waiting)[number])[1]

export function findAgentsWithRoomForTask(task: Resources, left: ReadonlyMap<string, Resources>): string[] {
  return [...left].flatMap(([agent, available]) => (resourcesFit(task, available) ? [agent] : []))
}

/** Places the remaining tasks greedily, keeping the user's placements. */
export function placeRemainingTasks(
  answer: OfferAwaitingUser,
  placements: DraftTaskPlacements,
  state: FrameworkState,
): DraftTaskPlacements {
  const parts = toAgentResources(getUnusedOfferedResources(answer, placements))
  const queue = state.queue.filter((name) => placements[name] === undefined)
  const { launches } = planTaskLaunches({ ...state, queue, policy: 'greedy', tasksPerOffer: null }, parts)
  return { ...placements, ...Object.fromEntries(launches.map(({ task, agent }) => [task, agent])) }
}

/** Converts the draft to a scenario action: `accept` with its launches, or `decline` if no task is placed. */
export function convertOfferAnswerToAction(
  answer: OfferAwaitingUser,
  { places, refuse_s }: UnsentOfferAnswer,
): MesosActionInput {
  const launches = Object.entries(places).map(([task, agent]) => ({ task, agent }))
  return launches.length === 0
    ? { do: 'decline', framework: answer.framework, refuse_s }
    : { do: 'accept', framework: answer.framework, launches, refuse_s }
}
