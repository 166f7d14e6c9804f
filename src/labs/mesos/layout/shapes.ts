import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import type { FrameworkState, MesosMasterState, MesosNodeState } from '../../../protocols/mesos/state.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStyle, getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import { getUnansweredOffers } from '../model/openOffers.ts'
import { getPreviousFrameworkRanking } from '../model/previousRanking.ts'
import { SCHEDULER_RUN_LABELS } from '../pages/schedulers/labels.ts'
import { describeFrameworkStatus } from '../text.ts'
import { buildAgentShapes } from './agentShapes.ts'
import { countHiddenAgentMessages, layOutMesosMessages } from './capsules.ts'
import { buildOfferCardShapes } from './offerCards.ts'
import { buildDominantShareTable } from './shareTable.ts'
import type { MesosStageLayout } from './stageLayout.ts'

export interface FrameworkShape {
  readonly name: string
  readonly identity: FrameworkStyle
  readonly box: PixelRect
  readonly words: string
  readonly status: 'member' | 'joining' | 'down'
  readonly active: boolean
  readonly selected: boolean
}

/** A framework's row in the master's box. */
export interface FrameworkShareRow {
  readonly identity: FrameworkStyle
  /** The filled fraction of the bar, from 0 to 1. */
  readonly share: number
  readonly words: string
  /** The value of `words` before the last step. Undefined if the step did not change it. */
  readonly before: string | undefined
  readonly picked: boolean
}

export type MesosShapes = ReturnType<typeof buildMesosShapes>

/** Returns everything that the stage draws for a frame. */
export function buildMesosShapes(
  frame: Frame<MesosNodeState>,
  focus: DisplayedStepDetails,
  layout: MesosStageLayout,
  selected: Address | undefined,
  toggles: { readonly files: boolean },
) {
  const leader = mesosLeaderOf(frame)
  const master = frame.state(leader) as MesosMasterState
  const identities = getActiveFrameworkStyles(frame)
  const inFocus = new Set<Address>(focus.nodes)
  const tickets = buildOfferCardShapes(frame, layout)
  const rows = buildShareRows(master, focus, identities)
  const shortScheduling =
    master.scheduler === undefined
      ? ALLOCATION_MODULES[master.allocator].title
      : SCHEDULER_RUN_LABELS[master.scheduler.kind].nameInSentence
  return {
    frameworks: [...layout.frameworks].map(([name, box]): FrameworkShape => {
      const state = frame.state(name) as FrameworkState
      const isDown = frame.status(name) !== 'up'
      return {
        name,
        identity: identities.get(name) as FrameworkStyle,
        box,
        words: describeFrameworkStatus(
          state,
          getUnansweredOffers(frame, name),
          identities.get(name) as FrameworkStyle,
          (agent) => frame.status(agent) !== 'up',
        ),
        status: isDown ? 'down' : master.frameworks[name] === undefined ? 'joining' : 'member',
        active: inFocus.has(name),
        selected: name === selected,
      }
    }),
    agents: buildAgentShapes(frame, focus, layout, identities, selected, toggles.files),
    rows: limitRows(rows, layout.rows),
    /** The number of frameworks that do not fit in the master's box. */
    moreRows: Math.max(0, rows.length - layout.rows),
    shareTable: layout.shareTable && buildDominantShareTable(master, identities),
    /** The caption that names the allocation module or the scheduler architecture. */
    scheduling: master.scheduler === undefined ? `Allocation module: ${shortScheduling}` : shortScheduling,
    /** The `scheduling` caption without "Allocation module:", for a narrow box. */
    shortScheduling,
    /** Whether the master allocates by dominant resource fairness (DRF). */
    isFairSharing: master.scheduler === undefined && master.allocator === 'drf',
    /** The leading master. */
    master: {
      name: leader,
      active: inFocus.has(leader),
      selected: selected === leader,
      down: frame.status(leader) !== 'up',
    },
    tickets,
    messages: layOutMesosMessages(frame, layout, new Set(tickets.map(({ message }) => message))),
    /** The number of messages to and from agents, if there are too many to draw; otherwise 0. */
    undrawnMessages: countHiddenAgentMessages(frame, layout),
  }
}

/**
 * Returns the first `maxRows` rows. If the framework with the open offer is not among them, its row replaces the last
 * one.
 */
function limitRows(rows: readonly FrameworkShareRow[], maxRows: number): readonly FrameworkShareRow[] {
  const picked = rows.findIndex((row) => row.picked)
  return picked < maxRows ? rows.slice(0, maxRows) : [...rows.slice(0, maxRows - 1), rows[picked] as FrameworkShareRow]
}

/**
 * Returns each framework's current share according to the allocation module. The framework with the latest open offer
 * is marked as picked.
 */
function buildShareRows(
  master: MesosMasterState,
  focus: DisplayedStepDetails,
  identities: ReadonlyMap<string, FrameworkStyle>,
): FrameworkShareRow[] {
  const module = ALLOCATION_MODULES[master.allocator]
  const picked = master.offers.at(-1)?.framework
  const rankings = new Map(rankFrameworks(master).map((ranking) => [ranking.framework, ranking]))
  const previousRankings = new Map(
    getPreviousFrameworkRanking(master, focus).map((ranking) => [ranking.framework, ranking]),
  )
  // Use registration order, so that rows keep their positions when shares change.
  return Object.keys(master.frameworks).flatMap((name) => {
    const ranking = rankings.get(name)
    const identity = identities.get(name)
    if (ranking === undefined || identity === undefined) return []
    const share = master.allocator === 'priority' ? ranking.dominant : Math.min(1, ranking.figure)
    const previous = previousRankings.get(name)
    const before = previous === undefined ? undefined : module.formatSortKey(previous.figure)
    const now = module.formatSortKey(ranking.figure)
    return [{ identity, share, words: now, before: before === now ? undefined : before, picked: name === picked }]
  })
}
