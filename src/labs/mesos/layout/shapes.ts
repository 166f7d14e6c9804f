import type { Address } from '../../../engine/kernel/role.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import type { MesosMasterState } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf } from '../../../protocols/mesos/world.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStyle, type FrameworkStylesByName, getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import { getUnansweredOffers } from '../model/openOffers.ts'
import { getSharesBeforeAndAfterStep } from '../model/sharesAroundStep.ts'
import { SCHEDULER_RUN_LABELS } from '../pages/schedulers/labels.ts'
import { describeFrameworkStatus } from '../text.ts'
import type { MesosFrame } from '../typedRun.ts'
import { buildAgentShapes, type MesosNodeAppearance } from './agentShapes.ts'
import { countHiddenAgentMessages, layOutMesosMessages } from './capsules.ts'
import { buildOfferCardShapes } from './offerCards.ts'
import { buildDominantShareTable } from './shareTable.ts'
import type { MesosStageLayout } from './stageLayout.ts'

export interface FrameworkShape extends MesosNodeAppearance {
  readonly name: string
  readonly identity: FrameworkStyle
  readonly box: PixelRect
  /** The status text in the framework's box, such as "2 tasks waiting". */
  readonly words: string
}

/** A framework's row in the master's box. */
export interface FrameworkShareRow {
  readonly identity: FrameworkStyle
  /** The filled fraction of the bar, from 0 to 1. */
  readonly share: number
  /** The share as text, such as "20%". */
  readonly words: string
  /** The share as text before the last step. Undefined if the step did not change the share. */
  readonly before: string | undefined
  readonly picked: boolean
}

export type MesosShapes = ReturnType<typeof buildMesosShapes>

/** Returns everything that the stage draws for a frame. */
export function buildMesosShapes(
  frame: MesosFrame,
  focus: DisplayedStepDetails,
  layout: MesosStageLayout,
  selected: Address | undefined,
  toggles: { readonly files: boolean },
) {
  const leader = mesosLeaderOf(frame)
  const master = frame.state(leader) as MesosMasterState
  const identities = getActiveFrameworkStyles(frame)
  const inFocus = new Set<Address>(focus.nodes)
  const appearanceOf = (name: string, isRegistered: boolean): MesosNodeAppearance & { name: string } => ({
    name,
    status: frame.status(name) !== 'up' ? 'down' : isRegistered ? 'member' : 'joining',
    active: inFocus.has(name),
    selected: name === selected,
  })
  const tickets = buildOfferCardShapes(frame, layout)
  const rows = buildShareRows(master, focus, identities)
  const shortScheduling =
    master.scheduler === undefined
      ? ALLOCATION_MODULES[master.allocator].title
      : SCHEDULER_RUN_LABELS[master.scheduler.kind].nameInSentence
  return {
    frameworks: [...layout.frameworks].map(([name, box]): FrameworkShape => {
      const identity = identities.get(name) as FrameworkStyle
      const offers = getUnansweredOffers(frame, name)
      const isAgentDown = (agent: string) => frame.status(agent) !== 'up'
      const words = describeFrameworkStatus(frameworkStateOf(frame, name), offers, identity, isAgentDown)
      return { ...appearanceOf(name, master.frameworks[name] !== undefined), identity, box, words }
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
    master: appearanceOf(leader, true),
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
  identities: FrameworkStylesByName,
): FrameworkShareRow[] {
  const module = ALLOCATION_MODULES[master.allocator]
  const picked = master.offers.at(-1)?.framework
  const { now: rankings, before: previousRankings } = getSharesBeforeAndAfterStep(master, focus)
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
