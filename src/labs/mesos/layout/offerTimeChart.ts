import { sum } from 'd3-array'
import { formatCount } from '../../../engine/text/plural.ts'
import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { getMesosOperationsAbout, utilizationOfMesosCluster } from '../../../protocols/mesos/result.ts'
import type { FrameworkState, MesosNodeState } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { createStatusBarScanner, type TimeChartStatus } from '../../../ui/diagram/statusBars.ts'
import type { TimeChartBar } from '../../../ui/diagram/timeChartRows.ts'
import { formatMesosTaskLabel, getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import type { MesosRun } from '../typedRun.ts'
import { buildAgentTimeRows, getTimeChartColors } from './agentTimeRows.ts'
import { assignTimeChartSlots } from './timeChartSlots.ts'

/** A row has no space for the waits of more tasks. */
const MAX_DELAYED_TASKS = 3

/** With delay scheduling, each task has its own wait, which matters even while other tasks run. */
function listDelayedTasks({ policy, tasks }: FrameworkState): string[] {
  const names = policy === 'delay' ? Object.keys(tasks) : []
  return names.length <= MAX_DELAYED_TASKS ? names : []
}

function statusOfFramework({ tasks, policy, queue }: FrameworkState): TimeChartStatus {
  const states = Object.values(tasks).map(({ state }) => state)
  const isDelaying = policy === 'delay' && queue.length > 0
  if (!isDelaying && (states.includes('staging') || states.includes('running')))
    return { look: 'data', labels: ['Tasks run', 'Run'] }
  return { look: 'planned', labels: states.every((state) => state === 'finished') ? [] : ['Tasks wait', 'Wait'] }
}

const scanTasks = createStatusBarScanner<MesosNodeState>(
  (frame) =>
    mesosNodesWithRole(frame, 'framework').flatMap(([name, framework]): [string, TimeChartStatus][] => [
      [name, statusOfFramework(framework)],
      ...listDelayedTasks(framework).map((task): [string, TimeChartStatus] => [
        `${name}/${task}`,
        { look: 'planned', labels: framework.queue.includes(task) ? ['Waits'] : [] },
      ]),
    ]),
  { startsAtZero: true },
)

/** The chart leaves out shorter waits and offers, which last no longer than a usual allocation round. */
const MIN_DURATION_s = 1.5
const MAX_AGENT_ROWS = 6

/** In a narrow chart, the waits of two tasks share a low row, where a border would touch the label. */
const BORDERLESS_WAIT = {
  look: 'data',
  colors: { '--key': 'transparent', '--key-tint': 'var(--line)', '--key-ink': 'var(--ink-2)' },
} as const

const isLong = ({ from_s, to_s }: Pick<TimeChartBar, 'from_s' | 'to_s'>) => to_s - from_s >= MIN_DURATION_s
/** Timeouts put many short bars side by side, so a long label must keep clear of its bar's edges. */
const withPaddedLabels = (bar: TimeChartBar): TimeChartBar => ({
  ...bar,
  labels: bar.labels.map((label) => (label.length > 9 ? `\u00a0\u00a0${label}\u00a0\u00a0` : label)),
})
const outcomeOf = ({ result }: { result?: unknown }) => (result as { outcome: string } | undefined)?.outcome

interface OfferTimeChartOptions {
  isNarrow?: boolean
  showsOffers?: boolean
  /** Whether each agent has a row with its tasks. Otherwise a framework's row shows when its tasks run. */
  showsTasks?: boolean
  showsUtilization?: boolean
  showsFiles?: boolean
  /** The framework whose wait is drawn even if it is very short. */
  watchedFramework?: string
  /** The framework that never answers, so it does not wait for resources either. */
  hungFramework?: string | undefined
}

/** Builds the chart of the master's offers, the tasks on each agent, and the time that each framework waits. */
export function buildOfferTimeChart(
  { frame, recording }: Pick<MesosRun, 'frame' | 'recording'>,
  {
    isNarrow,
    showsOffers = true,
    showsTasks,
    showsUtilization,
    showsFiles,
    watchedFramework,
    hungFramework,
  }: OfferTimeChartOptions,
) {
  const { barsOf, toSeconds, now_s } = scanTasks(frame, recording)
  const styles = getAllFrameworkStyles(frame)
  const offers = getMesosOperationsAbout(frame, 'offer')
  const offerBars = offers.map((offer): TimeChartBar => {
    const { framework, resources } = offer.description
    const cpus = formatCount(
      sum(Object.values(resources), ({ cpus }) => cpus),
      'CPU',
    )
    const span = { from_s: toSeconds(offer.invoked_us), to_s: toSeconds(offer.returned_us) }
    if (outcomeOf(offer) === 'declined')
      return { ...span, look: 'current', isMark: true, labels: [`${framework} declines ${cpus}`, cpus, '✕'] }
    return outcomeOf(offer) === 'rescinded'
      ? {
          ...span,
          look: 'failed',
          labels: [`${framework}’s offer times out`, `${framework}: timeout`, framework, framework.charAt(0)],
        }
      : {
          ...span,
          // Among timeouts, an offer that is still open must not look like an accepted offer.
          look: hungFramework && offer.returned_us === undefined ? 'planned' : 'current',
          labels: [`${framework}’s offer locks ${cpus}`, `Offer to ${framework}`, framework, framework.charAt(0)],
        }
  })
  const drawnOffers = offerBars.filter((bar) => bar.isMark || isLong(bar))
  // An amount that all declined offers share goes into the row's title, because the last mark has no space for it.
  const [amount, otherAmount] = new Set(drawnOffers.map(({ labels }) => labels[1]))
  const isAllDeclined = drawnOffers.length > 0 && drawnOffers.every(({ isMark }) => isMark)
  const isUniform = isAllDeclined && drawnOffers.length > 1 && !otherAmount
  const offerRow = {
    node: mesosLeaderOf(frame),
    titles: isAllDeclined ? ['Declined'] : ['Master'],
    subtitles: isUniform ? [`offers of ${amount}`, `${amount}`] : ['offers'],
    // Locked resources are idle, so an offer is gray.
    colors: { '--msg': 'var(--ink-2)' },
    bars: assignTimeChartSlots(drawnOffers.map((bar) => (isUniform ? { ...bar, labels: ['✕'] } : bar))).bars,
  }
  const agents = mesosNodesWithRole(frame, 'agent')
  const hasAgentRows = showsTasks && agents.length <= MAX_AGENT_ROWS
  const agentRows = hasAgentRows ? buildAgentTimeRows({ frame, recording }, { showsFiles }) : []
  const frameworkRows = [...styles.keys()].flatMap((name) => {
    const framework = frameworkStateOf(frame, name)
    const { policy, tasks } = framework
    const withDuration = (bar: TimeChartBar, task?: string) => {
      const { length } = offers.filter((offer) => {
        const time_s = toSeconds(offer.invoked_us)
        return (
          offer.description.framework === name &&
          outcomeOf(offer) === 'declined' &&
          time_s >= bar.from_s &&
          time_s < bar.to_s
        )
      })
      const duration = `${Math.round(bar.to_s - bar.from_s)} s`
      if (task) {
        const label = formatMesosTaskLabel(styles.get(name), task, tasks[task]?.job)
        // Without a declined offer, the wait is not the framework's choice.
        const labels =
          length > 0
            ? [`${label} waits ${duration}`, `${label}: ${duration}`]
            : [`${label} waits ${duration} for a free agent`, `${label}: no free agent`, 'No free agent']
        return { ...bar, ...(isNarrow && BORDERLESS_WAIT), labels: [...labels, duration] }
      }
      const declines = length > 0 ? [`Waits ${duration} and declines ${formatCount(length, 'offer')}`] : []
      return { ...bar, labels: [...declines, `Waits ${duration}`, duration] }
    }
    const decisions = offerBars.filter((bar, i) => offers[i]?.description.framework === name && isLong(bar))
    // A framework that holds an offer is not waiting for resources.
    const splitAtDecisions = (wait: TimeChartBar): TimeChartBar[] => {
      const held = decisions.find(({ from_s, to_s }) => from_s < wait.to_s && to_s > wait.from_s)
      if (!held) return [withDuration(wait)].filter((bar) => name === watchedFramework || isLong(bar))
      const [from_s, to_s] = [Math.max(wait.from_s, held.from_s), Math.min(wait.to_s, held.to_s)]
      const duration = `${Math.round(to_s - from_s)} s`
      const labels =
        held.look === 'failed' || held.to_s === now_s
          ? [`No answer for ${duration}`, 'No reply', duration]
          : [`Decides for ${duration}`, 'Decides', duration]
      return [
        ...[{ ...wait, to_s: from_s }].filter(isLong).map((bar) => withDuration(bar)),
        { from_s, to_s, look: 'plain', labels },
        ...[{ ...wait, from_s: to_s }].filter(isLong).flatMap(splitAtDecisions),
      ]
    }
    // Delay scheduling is worth its wait only if the whole job ends sooner.
    const showsEnd = policy === 'delay' && Object.values(tasks).every(({ state }) => state === 'finished')
    const lastRun = showsEnd && hasAgentRows && barsOf(name).findLast(({ look }) => look === 'data')
    const taskWaits = (hasAgentRows ? listDelayedTasks(framework) : []).flatMap((task) =>
      barsOf(`${name}/${task}`)
        .filter(isLong)
        .map((bar) => withDuration(bar, task)),
    )
    const frameworkBars = barsOf(name).flatMap((bar): TimeChartBar[] => {
      if (name === hungFramework && isLong(bar))
        return [{ ...bar, look: 'plain', labels: ['Hangs and never answers', 'Hangs'] }]
      if (bar.look === 'planned') return splitAtDecisions(bar)
      return hasAgentRows ? [] : [bar]
    })
    const bars = taskWaits.length > 0 ? assignTimeChartSlots(taskWaits).bars : frameworkBars
    const row = {
      node: name,
      titles: [name],
      look: 'data' as const,
      colors: getTimeChartColors(styles.get(name)),
      bars,
    }
    if (!lastRun) return hasAgentRows && bars.length === 0 ? [] : [row]
    // The job has its own uncolored bar, so that it does not look like a task.
    const end = `${Math.round(lastRun.to_s)} s`
    const labels = [`${name}’s job is done after ${end}`, `Done after ${end}`, end]
    const from_s = barsOf(name).find((bar) => bar.labels.length > 0)?.from_s ?? 0
    return [
      row,
      { titles: ['Whole job', 'Job'], bars: [{ from_s, to_s: lastRun.to_s, look: 'plain' as const, labels }] },
    ]
  })
  const percent = `${Math.round(100 * (utilizationOfMesosCluster(frame).cpus ?? 0))}%`
  const labels = [`Utilization: the CPUs are busy ${percent} of the time`, `Utilization: ${percent}`, percent]
  const utilizationRow = {
    titles: ['All CPUs', 'All'],
    bars: [{ from_s: 0, to_s: now_s, look: 'plain' as const, labels }],
  }
  const rows = [
    ...(showsOffers && (offerRow.bars.length > 0 || !hasAgentRows) ? [offerRow] : []),
    ...agentRows,
    ...(showsUtilization ? [utilizationRow] : []),
    ...frameworkRows,
  ].map((row) => (hungFramework ? { ...row, bars: row.bars.map(withPaddedLabels) } : row))
  return { name: 'offers', axisStep_s: 24, rows, now_s }
}
