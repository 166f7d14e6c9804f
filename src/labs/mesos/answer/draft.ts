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
import { findOffersOpenToUser, type OfferOpenToUser } from '../model/openOffers.ts'

/** Maps each task that the user has placed to its agent, in the order in which the tasks were placed. */
export type DraftTaskPlacements = Readonly<Record<string, string>>

/** The user's unfinished answer to an offer. It does not affect the run until it is sent. */
export interface UnsentOfferAnswer {
  readonly framework: string
  /** The IDs of the offers that this draft answers, joined into one string so that they are easy to compare. */
  readonly offers: string
  readonly places: DraftTaskPlacements
}

/** Returns the draft's placements of the tasks that wait for these offers. */
export function getDraftPlacements(draft: UnsentOfferAnswer | undefined, answer: OfferOpenToUser): DraftTaskPlacements {
  if (draft?.framework !== answer.framework || draft.offers !== answer.offers) return {}
  const isWaiting = (task: string) => answer.waiting.some(([name]) => name === task)
  return Object.fromEntries(Object.entries(draft.places).filter(([task]) => isWaiting(task)))
}

/** Returns the offers that a draft answers, or undefined if they are not open at this step. */
export const findOfferAnsweredByDraft = (draft: UnsentOfferAnswer | undefined, world: MesosWorld) =>
  draft && findOffersOpenToUser(world).find((answer) => Object.keys(getDraftPlacements(draft, answer)).length > 0)

/** Returns each agent's offered resources minus the placed tasks. These resources go back to the master. */
export function getUnusedOfferedResources(
  { offered, waiting }: OfferOpenToUser,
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
  answer: OfferOpenToUser,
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

export const getWaitingTask = ({ waiting }: OfferOpenToUser, name: string): FrameworkTask =>
  (waiting.find(([one]) => one === name) as (typeof waiting)[number])[1]

export function findAgentsWithRoomForTask(task: Resources, left: ReadonlyMap<string, Resources>): string[] {
  return [...left].flatMap(([agent, available]) => (resourcesFit(task, available) ? [agent] : []))
}

/** Places the remaining tasks greedily, keeping the user's placements. */
export function placeRemainingTasks(
  answer: OfferOpenToUser,
  placements: DraftTaskPlacements,
  state: FrameworkState,
): DraftTaskPlacements {
  const parts = toAgentResources(getUnusedOfferedResources(answer, placements))
  const queue = state.queue.filter((name) => placements[name] === undefined)
  const { launches } = planTaskLaunches({ ...state, queue, policy: 'greedy', tasksPerOffer: null }, parts)
  return { ...placements, ...Object.fromEntries(launches.map(({ task, agent }) => [task, agent])) }
}

/** Returns the action that launches the placed tasks and declines the rest of the offer. */
export function convertOfferAnswerToAction(
  { framework, isInFlight }: OfferOpenToUser,
  places: DraftTaskPlacements,
): MesosActionInput {
  const launches = Object.entries(places).map(([task, agent]) => ({ task, agent }))
  return { do: 'accept', framework, launches, ...(isInFlight && { on_arrival: true }) }
}
