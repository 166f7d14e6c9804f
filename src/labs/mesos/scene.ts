import { group } from 'd3-array'
import type { Address } from '../../engine/kernel/role.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { distinctItems, findByName, namesOfItems } from '../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { FinishedMesosRun } from '../../narration/mesos/story/tasks.ts'
import { ALLOCATION_MODULES } from '../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState, mesosLeaderOf } from '../../protocols/mesos/leader.ts'
import { NO_RESOURCES, subtractResources, sumResources } from '../../protocols/mesos/resources.ts'
import type { AgentState, MesosMasterState, MesosNodeState } from '../../protocols/mesos/state.ts'
import { frameworkStateOf } from '../../protocols/mesos/world.ts'
import { createChartSpace, isNarrowBox } from '../../scene/graphics/figureSpace.ts'
import { type Point, rectContains } from '../../scene/graphics/geometry.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { getDraftPlacements, getWaitingTask, type UnsentOfferAnswer } from './answer/draft.ts'
import { layOutMesosAddButtons } from './layout/addButtons.ts'
import { findAgentCellAt } from './layout/agentGrid.ts'
import { countHiddenAgentMessages, layOutMesosMessages } from './layout/capsules.ts'
import { layOutDominantShareDiagram } from './layout/dominantShareDiagram.ts'
import { layOutFrameworkTasks } from './layout/frameworkCards.ts'
import { layOutAgentHeartbeats } from './layout/heartbeatRoutes.ts'
import { buildMasterRows } from './layout/masterRows.ts'
import {
  type AgentShape,
  buildAgentContents,
  type FrameworkShape,
  findInputFileReader,
  findTaskRunTimes,
  getAgentInputFiles,
  type MesosNodeAppearance,
} from './layout/nodeShapes.ts'
import { layOutOfferCards } from './layout/offerCards.ts'
import { buildOfferTimeChart } from './layout/offerTimeChart.ts'
import { buildMesosRunSchedule } from './layout/runSchedule.ts'
import { layOutMesosStage } from './layout/stageLayout.ts'
import { layOutTaskCards } from './layout/taskCards.ts'
import { buildAgentMapCells, summarizeAgentUsage } from './model/agentUsage.ts'
import { type FrameworkStyle, getAllFrameworkStyles } from './model/frameworkStyle.ts'
import { getOfferedPartsByAgent, listLaunchesInFlight } from './model/offersAndLaunches.ts'
import { findOffersAwaitingUser, findOffersOpenToUser } from './model/openOffers.ts'
import { getMesosAgentsAndFrameworks, getMesosTogglesOfWorld } from './model/participants.ts'
import { getSharesBeforeAndAfterStep } from './model/sharesAroundStep.ts'
import { getMesosStepFocus } from './model/stepFocus.ts'
import { listFrameworkTaskLines, summarizeWaitingTasks } from './model/taskLines.ts'
import { listVisibleOffers } from './model/visibleOffers.ts'
import { SCHEDULER_RUN_LABELS } from './pages/schedulers/labels.ts'
import type { MesosToggles } from './toggles.ts'

type MesosSceneInput = SceneInput<MesosNodeState, unknown, keyof MesosToggles>

export type MesosScene = ReturnType<typeof buildMesosScene>

interface MesosSceneExtras {
  /** The schedule needs this, because it compares the run with the original run. */
  readonly finishedRun?: FinishedMesosRun | undefined
  /** A thumbnail has space for only a few agents, and no canvas for a map. */
  readonly maxAgents?: number
  readonly draft?: UnsentOfferAnswer | undefined
  /** Whether the user may answer offers. */
  readonly canPlaceTasks?: boolean
  /** Whether the user may add agents, frameworks and tasks. */
  readonly canAdd?: boolean
  /** The master whose beliefs are beside the figure. */
  readonly nodeOfCard?: Address | undefined
}

/** More outlines would hide the colors of the squares in a map. */
const MAX_MAP_OUTLINES = 12

const listTasksAtEnd = memoizeLast(
  (recording: Recording<MesosNodeState>, length: number) => getMesosAgentsAndFrameworks(recording.frame(length)).tasks,
)

/** A key step with `in_flight` may show the frame before its own step. */
function findKeyStepOfFrame({ frame, keyStep, keySteps, isAnimating }: MesosSceneInput) {
  const isRewound = frame.featuredMessages?.some((id) => id === frame.next?.messageId && !frame.last?.sent.includes(id))
  return isRewound && !isAnimating ? keySteps?.find(({ step }) => step === frame.cursor + 1) : keyStep
}

function buildTimeChart(input: MesosSceneInput, finishedRun: FinishedMesosRun | undefined) {
  const { frame, box, toggles } = input
  if (toggles.times)
    return buildOfferTimeChart(input, {
      isNarrow: isNarrowBox(box),
      showsOffers: toggles.offers,
      showsTasks: toggles.tasks,
      showsFiles: toggles.files,
      showsUtilization: toggles.utilization,
    })
  return toggles.schedule && finishedRun ? buildMesosRunSchedule(finishedRun, frame, box.height) : undefined
}

/** Lays out the agents, the master, the frameworks, and the messages between them. */
export function buildMesosScene(input: MesosSceneInput, extras: MesosSceneExtras = {}) {
  const { finishedRun, maxAgents, draft, canPlaceTasks, canAdd, nodeOfCard } = extras
  const { frame, recording, box, chosen, toggles } = input
  const nodes = getMesosAgentsAndFrameworks(frame)
  const listedAgents = nodes.agents.slice(0, maxAgents)
  // As a layer of the stack, the figure shows another recording than that of the open run.
  const isOwnRun = recording === frame.recording
  const tasksAtEnd = isOwnRun ? listTasksAtEnd(recording, recording.length) : undefined
  const layout = layOutMesosStage({ ...nodes, agents: listedAgents, tasksAtEnd }, input)
  const focus = getMesosStepFocus(frame, findKeyStepOfFrame(input), toggles.messages)
  const master = leadingMasterState(frame)
  const hasLeaderCard = nodeOfCard === mesosLeaderOf(frame)
  const showsShares = toggles.shares && !hasLeaderCard
  const agentNames = namesOfItems(listedAgents)
  const capacities = listedAgents.map(({ total }) => total)
  const identities = getAllFrameworkStyles(frame)
  const appearanceOf = (name: string): MesosNodeAppearance => {
    const isRegistered =
      master.masters.includes(name) || (master.agents[name] ?? master.frameworks[name])?.state === 'active'
    return {
      name,
      status: !isNodeUp(frame, name) ? 'down' : isRegistered ? 'member' : 'joining',
      active: focus.nodes.includes(name),
      selected: name === chosen,
    }
  }
  const offered = new Map(toggles.offers ? getOfferedPartsByAgent(frame) : [])
  const launches = listLaunchesInFlight(frame)
  const launchesByAgent = group(launches, ({ agent }) => agent)
  const files = toggles.files ? getAgentInputFiles(frame) : undefined
  const shares = getSharesBeforeAndAfterStep(master, focus)
  const module = ALLOCATION_MODULES[master.allocator]

  const answers = canPlaceTasks ? findOffersOpenToUser(frame) : []
  const drafted = answers.flatMap((answer) =>
    Object.entries(getDraftPlacements(draft, answer)).map(([task, agent]) => ({
      ...getWaitingTask(answer, task),
      framework: answer.framework,
      task,
      agent,
    })),
  )

  const highlightedAmounts = focus.amounts ?? []
  const offers = toggles.offers ? listVisibleOffers(frame, nodes.frameworks) : []
  const offerCards = layOutOfferCards(offers, layout, capacities, ({ framework }) => ({
    framework: frameworkStateOf(frame, framework),
    identity: identities.get(framework) as FrameworkStyle,
    drafted: drafted.filter((task) => task.framework === framework),
    highlightedAmounts,
    showsReasons: toggles.tasks && !input.keyStep?.isQuestion,
  }))
  const offerRows = offerCards.flatMap((card) => card.rows)
  const rows = buildMasterRows(frame, agentNames, offered, offerCards, layout, {
    highlightedAmounts,
    showsUsage: !hasLeaderCard,
  })

  const isAboutAgents = layout.agents.some(({ name }) => focus.subjects?.includes(name))
  const agents = layout.agents.map((place): AgentShape => {
    const { name } = place
    const arriving = launchesByAgent.get(name) ?? []
    const part = offered.get(name)
    // The master locks the rest of an accepted offer until the reply arrives.
    const isOnOffer = part?.isOpen && part.reply?.kind !== 'decline'
    const placed = drafted.filter(({ agent }) => agent === name)
    const accepted = sumResources([...arriving.filter(({ isForwarded }) => !isForwarded), ...placed])
    const unused = isOnOffer ? subtractResources(part, accepted) : NO_RESOURCES
    const isInvolved = focus.nodes.includes(name) || arriving.length + placed.length > 0 || (isOnOffer && part.reply)
    const before = frame.last?.node === name ? (frame.last.before as AgentState | undefined) : undefined
    const { cells: plainCells, executors } = buildAgentContents(
      frame,
      name,
      identities,
      [...arriving, ...placed],
      unused,
      before,
    )
    const row = rows.find((one) => one.name === name)
    const isHighlighted = row?.isHighlighted ?? false
    const cells = plainCells.map((cell) => (cell.use === 'offered' ? { ...cell, isHighlighted } : cell))
    const file = files?.get(name)
    const fileReader = file === undefined ? undefined : findInputFileReader(frame, name, identities)
    return {
      ...appearanceOf(name),
      place,
      cells,
      runTimes: input.canBuild ? findTaskRunTimes(frame, name, identities) : undefined,
      // An executor would not name the tasks that the user has just placed.
      executors: toggles.executors && placed.length === 0 ? executors : undefined,
      showsTasks: toggles.tasks,
      isFaded: isAboutAgents && !isInvolved && isNodeUp(frame, name),
      isPassedOver: part?.reply !== undefined && arriving.length === 0,
      file,
      fileReader,
      isFileHighlighted: offerRows.some(
        ({ agent, verdicts }) => agent === name && verdicts.some(({ reason }) => reason === 'local'),
      ),
    }
  })

  const frameworks = [...layout.frameworks].map(([name, box]): FrameworkShape => {
    const identity = identities.get(name) as FrameworkStyle
    const density = layout.frameworkDensity
    const [now, before] = [shares.now, shares.before].map((rankings) => {
      const figure = rankings.get(name)?.figure
      return figure === undefined ? undefined : module.formatSortKey(figure)
    })
    const answer = answers.find(({ framework }) => framework === name)
    const places = answer ? getDraftPlacements(draft, answer) : {}
    const unplaced = answer?.waiting.flatMap(([task]) => (places[task] ? [] : task)) ?? []
    const lineOptions = { ...toggles, places, showsAllSizes: input.canBuild }
    const lines = toggles.tasks
      ? layOutFrameworkTasks(box, density, (maxLines) => listFrameworkTaskLines(frame, identity, maxLines, lineOptions))
      : []
    const noun = master.allocator === 'priority' ? '' : master.allocator === 'sum' ? 'sum ' : 'share '
    return {
      ...appearanceOf(name),
      identity,
      box,
      density,
      lines,
      share: now === undefined || !showsShares ? [] : [noun + now, now],
      waiting: toggles.tasks && !showsShares && lines.length === 0 ? summarizeWaitingTasks(frame, identity) : undefined,
      hasShareChanged: showsShares && before !== undefined && before !== now,
      draggableTasks: [...unplaced, ...Object.keys(places)],
    }
  })

  // A lesson about the cluster hides the shares on its cards. A user who opens the diagram still wants to see them.
  const isDiagramOptional = !findByName(getMesosTogglesOfWorld(frame), 'drf')?.on
  const showsBrackets = toggles.shares || (isDiagramOptional && !input.keyStep?.isQuestion)
  const diagram = toggles.drf
    ? layOutDominantShareDiagram(frame, layout.area, frameworks, launches, { ...toggles, shares: showsBrackets })
    : undefined
  const taskCards = layOutTaskCards(agents, toggles.messages ? launches : [], identities, layout)
  const receivers = distinctItems([...offered.values()].flatMap(({ framework, isOpen }) => (isOpen ? framework : [])))
  const chart = buildTimeChart(input, isOwnRun ? finishedRun : undefined)
  const showsCluster = !chart && !diagram
  const cells = layout.hasRows || !showsCluster ? undefined : buildAgentMapCells(frame, agentNames)
  const undrawn = countHiddenAgentMessages(frame, focus.messages, layout)
  const suffixes = undrawn > 0 ? [` · ${formatCountWithSeparators(undrawn, 'message')} in flight`, ''] : ['']
  const active = focus.nodes.length > MAX_MAP_OUTLINES ? [] : focus.nodes
  return {
    space: chart ? createChartSpace(input) : layout.space,
    box,
    layout,
    agentNames,
    addButtons: canAdd && showsCluster ? layOutMesosAddButtons(layout) : undefined,
    /** A time chart, or else a diagram, replaces the cluster. */
    chart,
    diagram,
    map: cells && layout.grid && { cells, grid: layout.grid, identities, active, selected: chosen },
    /** Replaces the heading of the agents, from the longest version to the shortest. */
    agentSummary: cells && suffixes.map((suffix) => summarizeAgentUsage(cells) + suffix),
    agents,
    frameworks,
    taskCards,
    master: appearanceOf(mesosLeaderOf(frame)),
    rows,
    rowCapacities: layout.hasRows ? capacities : [sumResources(capacities)],
    /** The frameworks whose replies the master waits for. */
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
    offerCards: showsCluster ? offerCards : [],
    showsMessages: toggles.messages,
    heartbeats: nodeOfCard !== undefined || input.canBuild ? layOutAgentHeartbeats(frame, layout) : undefined,
    messages:
      showsCluster && toggles.messages
        ? layOutMesosMessages(frame, focus.messages, layout, taskCards, offerCards, identities)
        : [],
  }
}

/** Returns the agent whose card, square, or row in an offer or in the master is at a point. */
export function findMesosAgentAt({ layout, agentNames, rows, offerCards }: MesosScene, at: Point): string | undefined {
  const offerRow = offerCards.flatMap((card) => card.rows).find(({ box }) => rectContains(box, at))
  if (offerRow) return offerRow.agent
  if (layout.grid) return agentNames[findAgentCellAt(layout.grid, at) ?? -1]
  return [...layout.agents, ...(layout.hasRows ? rows : [])].find(({ box }) => rectContains(box, at))?.name
}

/** Returns the node at a point of a figure whose agents are squares on a canvas. */
export function findMesosNodeAt(scene: MesosScene, at: Point): string | undefined {
  const { layout, master } = scene
  const cards = [[master.name, layout.master] as const, ...layout.frameworks, ...layout.standbys]
  return cards.find(([, box]) => rectContains(box, at))?.[0] ?? findMesosAgentAt(scene, at)
}
