import { group, max } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { NO_RESOURCES, subtractResources, sumResources } from '../../../protocols/mesos/resources.ts'
import type { AgentState, MesosMasterState } from '../../../protocols/mesos/state.ts'
import { type FrameworkStyle, getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import { getOfferedPartsByAgent, listLaunchesInFlight } from '../model/offersAndLaunches.ts'
import { findOffersAwaitingUser, getUnansweredOffers } from '../model/openOffers.ts'
import { getMesosAgentsAndFrameworks } from '../model/participants.ts'
import { getSharesBeforeAndAfterStep } from '../model/sharesAroundStep.ts'
import type { MesosStepFocus } from '../model/stepFocus.ts'
import { listFrameworkTaskLines, summarizeWaitingTasks } from '../model/taskLines.ts'
import { SCHEDULER_RUN_LABELS } from '../pages/schedulers/labels.ts'
import type { MesosToggles } from '../toggles.ts'
import type { MesosFrame } from '../typedRun.ts'
import {
  type AgentShape,
  buildAgentContents,
  findInputFileReader,
  getAgentInputFiles,
  type MesosNodeAppearance,
} from './agentShapes.ts'
import { countHiddenAgentMessages, layOutMesosMessages, layOutOfferArrows } from './capsules.ts'
import { layOutDominantShareDiagram } from './dominantShareDiagram.ts'
import type { FrameworkShape } from './frameworkShape.ts'
import type { MesosStageLayout } from './stageLayout.ts'
import { buildTaskCard } from './taskCards.ts'
import { buildOfferTicketRows } from './ticketRows.ts'

export type MesosShapes = ReturnType<typeof buildMesosShapes>

/** Returns everything that the stage draws for a frame. */
export function buildMesosShapes(
  frame: MesosFrame,
  focus: MesosStepFocus,
  layout: MesosStageLayout,
  selected: Address | undefined,
  toggles: MesosToggles,
) {
  const master = leadingMasterState(frame)
  const capacities = (layout.hasRows ? layout.agents : getMesosAgentsAndFrameworks(frame).agents).map(
    ({ total }) => total,
  )
  const identities = getAllFrameworkStyles(frame)
  const appearanceOf = (name: string): MesosNodeAppearance => {
    const isRegistered =
      master.masters.includes(name) || (master.agents[name] ?? master.frameworks[name])?.state === 'active'
    return {
      name,
      status: !isNodeUp(frame, name) ? 'down' : isRegistered ? 'member' : 'joining',
      active: focus.nodes.includes(name),
      selected: name === selected,
    }
  }
  const offered = new Map(toggles.offers ? getOfferedPartsByAgent(frame) : [])
  const launches = listLaunchesInFlight(frame)
  const launchesByAgent = group(launches, ({ agent }) => agent)
  const files = toggles.files ? getAgentInputFiles(frame) : undefined
  const shares = getSharesBeforeAndAfterStep(master, focus)
  const module = ALLOCATION_MODULES[master.allocator]

  const rows = buildOfferTicketRows(frame, offered, identities, layout, focus.highlightedText)

  const isAboutAgents = layout.agents.some(({ name }) => focus.subjects?.includes(name))
  const agents = layout.agents.map((place): AgentShape => {
    const { name } = place
    const arriving = launchesByAgent.get(name) ?? []
    const part = offered.get(name)
    // The master locks the rest of an accepted offer until the reply arrives.
    const isOnOffer = part?.isOpen && part.reply?.kind !== 'decline'
    const accepted = sumResources(arriving.filter(({ isForwarded }) => !isForwarded))
    const unused = isOnOffer ? subtractResources(part, accepted) : NO_RESOURCES
    const isInvolved = focus.nodes.includes(name) || arriving.length > 0 || (isOnOffer && part.reply)
    const before = frame.last?.node === name ? (frame.last.before as AgentState | undefined) : undefined
    const { cells: plainCells, executors } = buildAgentContents(frame, name, identities, arriving, unused, before)
    const isHighlighted = rows.some((row) => row.name === name && row.isHighlighted)
    const cells = plainCells.map((cell) => (cell.use === 'offered' ? { ...cell, isHighlighted } : cell))
    const file = files?.get(name)
    const fileReader = file === undefined ? undefined : findInputFileReader(frame, name, identities)
    return {
      ...appearanceOf(name),
      place,
      cells,
      executors: toggles.executors ? executors : undefined,
      showsTasks: toggles.tasks,
      isFaded: isAboutAgents && !isInvolved && isNodeUp(frame, name),
      isPassedOver: part?.reply !== undefined && arriving.length === 0,
      file,
      fileReader,
    }
  })

  const frameworks = [...layout.frameworks].map(([name, box]): FrameworkShape => {
    const identity = identities.get(name) as FrameworkStyle
    const lineHeight = layout.frameworkLineHeight
    const [now, before] = [shares.now, shares.before].map((rankings) => {
      const figure = rankings.get(name)?.figure
      return figure === undefined ? undefined : module.formatSortKey(figure)
    })
    const maxLines = Math.floor((box.height - (lineHeight > 24 ? 14 : 6)) / lineHeight) - 1
    const noun = master.allocator === 'priority' ? '' : master.allocator === 'sum' ? 'sum ' : 'share '
    return {
      ...appearanceOf(name),
      identity,
      box,
      lineHeight,
      lines: toggles.tasks ? listFrameworkTaskLines(frame, identity, maxLines, toggles) : [],
      share: now === undefined || !toggles.shares ? [] : [noun + now, now],
      waiting: toggles.tasks && !toggles.shares && maxLines < 1 ? summarizeWaitingTasks(frame, identity) : undefined,
      hasShareChanged: toggles.shares && before !== undefined && before !== now,
      holdsOffer: toggles.offers && getUnansweredOffers(frame, name).length > 0,
    }
  })

  const diagram = toggles.drf
    ? layOutDominantShareDiagram(frame, layout.area, frameworks, launches, toggles)
    : undefined
  // The cards of all tasks form one column.
  const left = max(layout.agents, ({ name, box }) => (launchesByAgent.has(name) ? box.x + box.width : 0)) ?? 0
  const taskCards = agents.flatMap((agent) =>
    buildTaskCard(agent, (toggles.messages && launchesByAgent.get(agent.name)) || [], identities, layout, left),
  )
  const arrows = layOutOfferArrows(frame, layout, frameworks, offered, taskCards, identities)
  const receivers = distinctItems([...offered.values()].map(({ framework }) => framework))
  return {
    /** If defined, this diagram is drawn instead of the cluster. */
    diagram,
    agents,
    frameworks,
    taskCards,
    master: appearanceOf(mesosLeaderOf(frame)),
    rows,
    rowCapacities: layout.hasRows ? capacities : [sumResources(capacities)],
    /** The frameworks to which the ticket is addressed. If there are none, the master is drawn as a plain card. */
    receivers,
    showsLocks: toggles.locks,
    /** The offer that the user must answer, if any. */
    awaitedAnswer: findOffersAwaitingUser(frame)[0],
    /** The name of the scheduler architecture, or of the allocation module if its shares are shown. */
    scheduling: master.scheduler
      ? SCHEDULER_RUN_LABELS[master.scheduler.kind].nameInSentence
      : toggles.shares && module.title,
    standbys: [...layout.standbys].map(([name, box]) => ({
      ...appearanceOf(name),
      box,
      // A network partition can leave an earlier leader unaware of its successor.
      role: !isNodeUp(frame, name)
        ? 'crashed'
        : (frame.state(name) as MesosMasterState).leading
          ? 'old leader'
          : 'standby',
    })),
    arrows,
    messages:
      diagram || !toggles.messages
        ? []
        : layOutMesosMessages(frame, focus.messages, layout, taskCards, arrows, identities),
    /** The number of messages to and from agents, if there are too many to draw; otherwise 0. */
    undrawnMessages: countHiddenAgentMessages(frame, focus.messages, layout),
  }
}
