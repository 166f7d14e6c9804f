import { sort } from 'd3-array'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { distinctItems, filterByKind, findByName, maxOverItems } from '../../../engine/text/collections.ts'
import { dominantShare, shareOfResource, sumOfResourceShares } from '../../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { activeAgents, totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import {
  nonzeroResourceKinds,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourcesEqual,
  resourcesFit,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import type { FrameworkTask, MesosMasterState } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf } from '../../../protocols/mesos/world.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStyle, formatMesosTaskLabel } from '../model/frameworkStyle.ts'
import { getOfferedPartsByAgent, type LaunchInFlight } from '../model/offersAndLaunches.ts'
import { getMesosAgentsAndFrameworks } from '../model/participants.ts'
import { findBusiestStep } from '../model/usage.ts'
import { formatAmountInWords } from '../text.ts'
import type { MesosToggles } from '../toggles.ts'
import type { MesosFrame } from '../typedRun.ts'
import { type FrameworkShape, type MesosNodeAppearance, widthOfMesosTaskChip } from './nodeShapes.ts'
import { fillShareBar, type ShareBarLayout, type ShareBarTask } from './shareBar.ts'

/** A framework, with the resources that it holds according to the master. */
interface FrameworkInShareDiagram extends MesosNodeAppearance {
  readonly identity: FrameworkStyle
  readonly tasks: readonly ShareBarTask[]
  readonly taskNames: readonly string[]
  /** The labels of the tasks that the master has not allocated yet. */
  readonly waiting: readonly string[]
  /** The resources that each task needs, if all tasks need the same. */
  readonly demand: Resources | undefined
  /** The resource by which the master ranks the framework. */
  readonly kind: ResourceKind
  readonly held: number
  /** The shares that `fraction` adds up, if the master ranks by their sum. */
  readonly addends?: readonly number[] | undefined
  readonly fraction: number
  readonly fractionBefore: number
  readonly weight: number
  /** The reason why the framework gets the next offer, from the longest version to the shortest. */
  readonly verdict: readonly string[]
  /** Set while the framework declines an offer. `lacking` is a resource of which its next task needs more. */
  readonly decline: { readonly lacking: ResourceKind | undefined; readonly texts: readonly string[] } | undefined
}

/** A framework's queue or bracket. `side` is 1 if the row lies below the bar that it belongs to, and -1 if above. */
export interface ShareDiagramRow {
  readonly framework: FrameworkInShareDiagram
  readonly box: PixelRect
  readonly side: 1 | -1
}

export interface DominantShareDiagramLayout {
  readonly area: PixelRect
  /** The name of the value that the brackets measure. */
  readonly measure: string
  readonly isDominantShare: boolean
  /** False if the master picks frameworks by their priority. */
  readonly ranksByShare: boolean
  readonly bars: readonly ShareBarLayout[]
  /** The frameworks' names, with their waiting tasks. */
  readonly queues: readonly ShareDiagramRow[]
  readonly brackets: readonly ShareDiagramRow[]
  /** The rows that show what would fit into an equal part of the cluster, in place of the waiting tasks. */
  readonly partitions: readonly ShareDiagramRow[]
  /** The click targets of the agent and of the master, which are the captions of the first bar and of the brackets. */
  readonly captions: Readonly<Record<'agent' | 'master', PixelRect>>
  /** Whether all frameworks have the same nonzero share. */
  readonly isEqual: boolean
  /** Whether the diagram recalls the largest allocation of the run, because all tasks have finished. */
  readonly isPeak?: boolean
  /** A crashed framework, and the resources in its open offers. */
  readonly locked?: { readonly by: string; readonly amount: Resources } | undefined
}

/** The minimum and maximum height of each kind of row. */
const ROW_HEIGHTS = {
  line: [34, 44],
  column: [52, 90],
  arrow: [18, 44],
  bar: [28, 78],
  bracket: [30, 84],
  gapBelowBrackets: [0, 26],
} as const
const MIN_COLUMN_WIDTH = 64
/** From this width on, a framework's name, its demand and its queue fit on one line. */
const MIN_ONE_LINE_QUEUE_WIDTH = 700

/** Returns the diagram of the resources that the master has allocated, or undefined if it does not fit. */
export function layOutDominantShareDiagram(
  frame: MesosFrame,
  area: PixelRect,
  shapes: readonly FrameworkShape[],
  launches: readonly LaunchInFlight[],
  toggles: MesosToggles,
): DominantShareDiagramLayout | undefined {
  const peak = getPeakAllocation(frame, shapes)
  const master = peak ?? leadingMasterState(frame)
  const registered = totalClusterResources(master)
  const total =
    registered.cpus > 0 ? registered : sumResources(getMesosAgentsAndFrameworks(frame).agents.map(({ total }) => total))
  const frameworks = shapes.map((shape) => describeFramework(frame, shape, total, launches, toggles, peak))
  const rows = layOutShareRows(frameworks, total, area)
  const measures: Record<string, string> = { fair: toggles.dominant ? 'share' : 'CPU share', sum: 'sum' }
  return (
    rows && {
      ...rows,
      area,
      isPeak: peak !== undefined,
      isEqual: frameworks.every(
        ({ fraction }) => fraction > 0 && Math.abs(fraction - (frameworks[0]?.fraction ?? 0)) < 1e-9,
      ),
      locked: toggles.offers ? findOffersOfCrashedFramework(frame, master) : undefined,
      measure: measures[master.allocator] ?? 'dominant share',
      isDominantShare: !(master.allocator in measures),
      ranksByShare: master.allocator !== 'priority',
      brackets: toggles.shares ? rows.brackets : [],
      partitions: toggles.partitions ? rows.queues : [],
    }
  )
}

function findOffersOfCrashedFramework(
  frame: MesosFrame,
  master: MesosMasterState,
): DominantShareDiagramLayout['locked'] {
  const holder = master.offers.find(({ framework }) => isNodeCrashed(frame, framework))?.framework
  const offered = master.offers.flatMap(({ framework, parts }) => (framework === holder ? parts : []))
  return holder === undefined ? undefined : { by: holder, amount: sumResources(offered) }
}

/** Returns the master's state at the busiest moment if all tasks have finished, because the bars would then be empty. */
function getPeakAllocation(frame: MesosFrame, shapes: readonly FrameworkShape[]): MesosMasterState | undefined {
  const tasks = shapes.flatMap(({ name }) => Object.values(frameworkStateOf(frame, name).tasks))
  if (tasks.length === 0 || tasks.some(({ state }) => state !== 'finished')) return undefined
  const peak = frame.recording.step(findBusiestStep(frame.recording, frame.cursor))?.after
  if (peak?.role !== 'master') return undefined
  // The tasks of a framework that has been removed since would look like free resources.
  return Object.keys(peak.frameworks).every((name) => findByName(shapes, name)) ? { ...peak, offers: [] } : undefined
}

/**
 * Lays out one bar for each resource of the cluster, and one bracket for each framework. All bars have the same width,
 * and all brackets start at the same edge, so shares of different resources can be compared by their length. Returns
 * undefined if the rows do not fit into the area.
 */
function layOutShareRows(unsorted: readonly FrameworkInShareDiagram[], total: Resources, area: PixelRect) {
  const kinds = nonzeroResourceKinds(total)
  const frameworks = sort(unsorted, ({ kind }) => kinds.indexOf(kind))
  const { line, column, arrow, bar, bracket, gapBelowBrackets } = ROW_HEIGHTS
  const gutter = area.width < 600 ? 68 : 124
  // If each of two bars is the dominant resource of one framework, that framework's queue is beside it.
  const isMirrored =
    kinds.length === 2 &&
    kinds.every((kind) => filterByKind(frameworks, kind).length === 1) &&
    area.width - gutter >= MIN_ONE_LINE_QUEUE_WIDTH
  // The brackets are between the bars, where they are close to each other, unless all of them measure the same bar.
  const sharedKind = kinds.find((kind) => filterByKind(frameworks, kind).length === frameworks.length)
  const hasGap = sharedKind !== undefined && sharedKind !== kinds.at(-1)
  const heightAt = (end: 0 | 1) =>
    (isMirrored ? 2 * (line[end] + arrow[end]) : column[end] + arrow[end]) +
    (hasGap ? gapBelowBrackets[end] : 0) +
    kinds.length * bar[end] +
    frameworks.length * bracket[end]
  const isTooSmall = heightAt(0) > area.height || frameworks.length * MIN_COLUMN_WIDTH > area.width
  if (isTooSmall || kinds.length === 0 || frameworks.length < 2) return undefined
  const growth = Math.min(1, (area.height - heightAt(0)) / (heightAt(1) - heightAt(0)))
  let y = area.y + Math.max(0, area.height - heightAt(1)) / 2
  const nextBox = ([min, max]: readonly [number, number]): PixelRect => {
    const height = min + growth * (max - min)
    y += height
    return { x: area.x + gutter, y: y - height, width: area.width - gutter, height }
  }
  const rowsFor = (list: typeof frameworks, heights: readonly [number, number], side: 1 | -1) =>
    list.map((framework) => ({ framework, box: nextBox(heights), side }))

  const top = { ...nextBox(isMirrored ? line : column), ...(area.width < 600 && { x: area.x, width: area.width }) }
  const above = isMirrored ? frameworks.slice(0, 1) : frameworks
  const gap = area.width < 600 ? 10 : 20
  const pitch = (top.width + gap) / above.length
  const queues = above.map(
    (framework, i): ShareDiagramRow => ({
      framework,
      box: { ...top, x: top.x + i * pitch, width: pitch - gap },
      side: -1,
    }),
  )
  nextBox(arrow)
  const brackets: ShareDiagramRow[] = []
  const bars = kinds.map((kind) => {
    const own = filterByKind(frameworks, kind)
    const isAbove = kind === kinds.at(-1) && sharedKind === undefined
    if (isAbove) brackets.push(...rowsFor(own.toReversed(), bracket, -1))
    const box = nextBox(bar)
    if (!isAbove) brackets.push(...rowsFor(own, bracket, 1))
    if (hasGap && kind === sharedKind) nextBox(gapBelowBrackets)
    // The frameworks whose dominant resource this is start at the left edge, where their brackets start.
    const fromLeft = own.length > 0 ? own : frameworks
    return fillShareBar(
      { kind, capacity: resourceAmount(total, kind), box: { ...box, y: box.y + 2, height: box.height - 4 } },
      fromLeft.flatMap(({ tasks }) => tasks),
      frameworks.flatMap((framework) => (fromLeft.includes(framework) ? [] : framework.tasks)),
    )
  })
  nextBox(arrow)
  queues.push(...rowsFor(frameworks.slice(above.length), line, 1))
  const bracketsTop = (brackets[0] as ShareDiagramRow).box.y
  const { box: lastBracket } = brackets.at(-1) as ShareDiagramRow
  const bracketsBottom = bars.find(({ box }) => box.y > bracketsTop)?.box.y ?? lastBracket.y + lastBracket.height
  const captionColumn = { x: area.x - 4, width: gutter + 2 }
  return {
    captions: {
      agent: { ...(bars[0] as ShareBarLayout).box, ...captionColumn },
      master: { ...captionColumn, y: (bracketsTop + bracketsBottom) / 2 - 26, height: 52 },
    },
    bars,
    queues,
    brackets,
  }
}

/** Divides a framework's row into its title and its body, which is beside the title or below it. */
export function getQueueRowParts({ box }: ShareDiagramRow) {
  const isOneLine = box.width >= MIN_ONE_LINE_QUEUE_WIDTH
  const [left, top] = isOneLine ? [0.42 * box.width, 0] : [0, (box.height > 64 ? 0.52 : 0.42) * box.height]
  return {
    isWide: box.width > 300,
    titleY: box.y + (isOneLine ? 0.5 * box.height : top - 10),
    titleWidth: isOneLine ? left - 12 : box.width,
    body: { x: box.x + left, y: box.y + top, width: box.width - left, height: box.height - top },
  }
}

/** Returns the box of the first waiting task. If it can, a row leaves space for the word "Waiting" before it. */
export function getQueueHead(row: ShareDiagramRow): PixelRect {
  const { body, isWide } = getQueueRowParts(row)
  const height = Math.min(36, body.height - 8)
  const width = maxOverItems(row.framework.waiting, widthOfMesosTaskChip, 34) + (isWide ? height / 2 : 0)
  return {
    x: body.x + (isWide ? 68 : body.width > 220 ? 56 : 0),
    y: body.y + (body.height - height) / 2,
    width,
    height,
  }
}

function describeFramework(
  frame: MesosFrame,
  shape: FrameworkShape,
  total: Resources,
  launches: readonly LaunchInFlight[],
  toggles: MesosToggles,
  peak: MesosMasterState | undefined,
): FrameworkInShareDiagram {
  const { name, identity } = shape
  const master = peak ?? leadingMasterState(frame)
  const before =
    (!peak && frame.last?.node === mesosLeaderOf(frame) && (frame.last.before as MesosMasterState)) || master
  const { tasks, queue, weight } = frameworkStateOf(frame, name)
  const labelOf = (task: string) => formatMesosTaskLabel(identity, task, tasks[task]?.job)
  const allocatedIn = (state: MesosMasterState) =>
    activeAgents(state).flatMap(([, agent]) => agent.tasks.filter(({ framework }) => framework === name))
  const [allocated, earlier] = [allocatedIn(master), allocatedIn(before)]

  const accepted = launches.filter((one) => one.framework === name && !one.isForwarded).map(({ task }) => task)
  const waiting = distinctItems([...accepted, ...queue])
  const offer = toggles.offers ? master.offers.find(({ framework }) => framework === name) : undefined
  const fitsOffer = (task: string) => offer?.parts.some((part) => resourcesFit(tasks[task] as FrameworkTask, part))
  const isCrashed = isNodeCrashed(frame, name)
  // A reply that is already in flight launches its tasks even if the framework has crashed.
  const next = waiting.slice(0, Math.max(isCrashed ? 0 : 1, accepted.length)).filter(fitsOffer)

  const [head] = waiting
  const decline =
    toggles.offers && head ? explainDecline(frame, name, labelOf(head), tasks[head] as FrameworkTask) : undefined

  // A framework that holds nothing is drawn at the resource that will be its dominant resource.
  const all = Object.values(tasks)
  const [first] = all
  const kind =
    master.allocator === 'fair' && !toggles.dominant
      ? 'cpus'
      : dominantShare(sumResources(allocated.length > 0 ? allocated : all), total).resource
  const held = sumResources(allocated)
  const isSummed = master.allocator === 'sum'
  const measure = (amount: Resources) =>
    isSummed ? sumOfResourceShares(amount, total) : shareOfResource(amount, total, kind)
  const verdicts =
    isCrashed && next.length === 0
      ? [`${name} is down, so its offer stays locked`, `${name} is down`]
      : [explainOffer(master, name), `${name} is next`]
  return {
    ...shape,
    tasks: [
      ...allocated.map((amount): ShareBarTask => {
        const isNew = !earlier.some(({ task }) => task === amount.task)
        return { label: labelOf(amount.task), identity, amount, state: isNew ? 'new' : 'allocated' }
      }),
      ...next.map(
        (task): ShareBarTask => ({
          label: labelOf(task),
          identity,
          amount: tasks[task] as FrameworkTask,
          state: 'next',
        }),
      ),
    ],
    taskNames: Object.keys(tasks),
    waiting: toggles.tasks ? waiting.map(labelOf) : [],
    demand: first && all.every((task) => resourcesEqual(task, first)) ? first : undefined,
    kind,
    held: resourceAmount(held, kind),
    addends: isSummed ? nonzeroResourceKinds(total).map((one) => shareOfResource(held, total, one)) : undefined,
    fraction: measure(held),
    fractionBefore: measure(sumResources(earlier)),
    weight,
    decline,
    // The open offers of a crashed master can never be used.
    verdict: offer && !decline && !isNodeCrashed(frame, mesosLeaderOf(frame)) ? verdicts : [],
  }
}

function explainDecline(frame: MesosFrame, name: string, label: string, task: Resources) {
  const parts = [...getOfferedPartsByAgent(frame).values()].filter(
    ({ framework, reply }) => framework === name && reply?.kind === 'decline',
  )
  if (parts.length === 0) return undefined
  const offered = sumResources(parts)
  const lacking = nonzeroResourceKinds(task).find((kind) => resourceAmount(task, kind) > resourceAmount(offered, kind))
  const [needs, has] = [task, offered].map(
    (one) => lacking && formatAmountInWords(lacking, resourceAmount(one, lacking)),
  )
  const reasons = lacking
    ? [`: ${label} needs ${needs}, but the offer has only ${has}`, `: ${label} needs ${needs}`]
    : []
  return { lacking, texts: [...reasons, ''].map((reason) => `✕ ${name} declines${reason}`) }
}

/** Continues the framework's percentage with the reason why the master picked the framework. */
function explainOffer({ ledger, allocator }: MesosMasterState, name: string): string {
  const { reason, passed, standings } = ledger.findLast(({ picked }) => picked === name) ?? {}
  if (passed?.length) return `${name} is next, because ${passed[0]?.framework} is skipped`
  if (reason?.first.name !== name) return `${name} is next`
  if (allocator === 'priority') return `${name} has priority, so ${name} is next`
  if (reason.by !== 'figure') return `is tied, and ${name} is next`
  const perWeight = standings?.some(({ weight }) => weight !== reason.first.weight) ? ' per unit of weight' : ''
  return `is ${standings?.length === 2 ? 'smaller' : 'smallest'}${perWeight}, so the master picks ${name}`
}
