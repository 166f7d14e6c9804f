import { min } from 'd3-array'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatMesosTaskLabel } from '../../../narration/mesos/taskLabels.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import type { Resources } from '../../../protocols/mesos/resources.ts'
import { getMesosOperationsAbout } from '../../../protocols/mesos/result.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { createStatusBarScanner, type TimeChartStatus } from '../../../ui/diagram/statusBars.ts'
import { countTimeChartSlots, type TimeChartBar, type TimeChartRow } from '../../../ui/diagram/timeChartRows.ts'
import { type FrameworkStyle, getAllFrameworkStyles, getFrameworkColors } from '../model/frameworkStyle.ts'
import type { MesosRun } from '../typedRun.ts'
import { getAgentInputFiles } from './nodeShapes.ts'
import { assignTimeChartSlots } from './timeChartSlots.ts'

/** A shorter gap between two tasks is only the time for one declined and one accepted offer. */
const MIN_IDLE_s = 3
const MAX_LABELED_TASKS = 12
const MAX_SLOTS_PER_AGENT = 8
const INPUT_NOTES = { local: ['reads its local input', 'local'], remote: ['reads over the network', 'remote'] }

export function getTimeChartColors(style: FrameworkStyle | undefined): TimeChartRow['colors'] {
  const { line, tint, ink } = getFrameworkColors(style)
  return { '--key': line, '--key-tint': tint, '--key-ink': ink }
}

export const CRASHED_STATUS: TimeChartStatus = { look: 'failed', labels: ['Crashed', '✕'] }

const scanCrashes = createStatusBarScanner<MesosNodeState>(
  (frame) =>
    mesosNodesWithRole(frame, 'agent').map(([name]) => [
      name,
      isNodeCrashed(frame, name)
        ? CRASHED_STATUS
        : { look: 'group', labels: frame.status(name) === 'stopped' ? ['Removed'] : [] },
    ]),
  { startsAtZero: true },
)

/**
 * Returns a row of a time chart for each agent, with the tasks that it has run and the time that it was down. The
 * summary of a run has no lesson to introduce it, so it also states the memory, and it omits the idle time.
 */
export function buildAgentTimeRows(
  { frame, recording }: Pick<MesosRun, 'frame' | 'recording'>,
  { showsFiles = false, isSummary = false },
): TimeChartRow[] {
  const { barsOf, toSeconds, now_s } = scanCrashes(frame, recording)
  const styles = getAllFrameworkStyles(frame)
  const agents = mesosNodesWithRole(frame, 'agent')
  const files = showsFiles ? getAgentInputFiles(frame) : undefined
  const allTasks = getMesosOperationsAbout(frame, 'task')
  const listSizes = ({ cpus, mem_gb }: Resources) => [
    ...(isSummary ? [`${formatCount(cpus, 'CPU')}, ${mem_gb} GB`] : []),
    formatCount(cpus, 'CPU'),
  ]
  const hasRetries = allTasks.some(({ description }) => description.attempt > 1)
  const tasksOn = (agent: string) => allTasks.filter(({ description }) => description.agent === agent)
  // All rows decide alike, so that no single task of a framework keeps a label.
  const crowded = [...styles.keys()].filter((framework) =>
    agents.some(
      ([name]) =>
        tasksOn(name).filter(({ description }) => description.framework === framework).length > MAX_LABELED_TASKS,
    ),
  )
  return agents.map(([name, { total }]) => {
    const tasks = tasksOn(name)
    const file = files?.get(name)
    const outages = barsOf(name)
    const cpusPerSlot = Math.max(
      min(isSummary ? allTasks : tasks, ({ description }) => description.cpus) ?? 0,
      total.cpus / MAX_SLOTS_PER_AGENT,
    )
    const bars = tasks.map(
      ({ description: { framework, task, cpus, mem_gb, attempt }, invoked_us, returned_us, result }): TimeChartBar => {
        const { job, prefers = [], attempt: latestAttempt = 0 } = frameworkStateOf(frame, framework).tasks[task] ?? {}
        const label = formatMesosTaskLabel(styles.get(framework), task, job)
        const inputNotes = INPUT_NOTES[prefers.includes(name) ? 'local' : 'remote']
        // The chart cuts off a running task, which would otherwise look like a fast read.
        const runningNotes = [...inputNotes.map((note) => `${note}, not finished`), 'not finished', 'running']
        const readerNotes = returned_us === undefined ? runningNotes : inputNotes
        const notes = job && prefers.length > 0 ? readerNotes : listSizes({ cpus, mem_gb })
        const [from_s, end_s] = [toSeconds(invoked_us), toSeconds(returned_us)]
        const outage = outages.find((bar) => bar.from_s >= from_s && bar.from_s <= end_s)
        const ending = (result as { state: string } | undefined)?.state ?? (outage && 'lost')
        // A framework launches a task again if the report of its end does not arrive.
        const failure = ending === 'finished' ? attempt < latestAttempt && 'end not reported' : ending
        const remarks = failure ? [failure] : attempt > 1 ? [`attempt ${attempt}`] : hasRetries ? [] : notes
        // The sentence of a summary can name any task.
        const labelsInCrowd = isSummary ? [label] : []
        const labels = crowded.includes(framework)
          ? labelsInCrowd
          : [...remarks.map((note) => `${label}: ${note}`), label]
        return {
          from_s,
          to_s: outage?.from_s ?? end_s,
          look: failure ? 'failed' : 'data',
          canLabelPrecede: attempt > 1 || (hasRetries && from_s > now_s / 2),
          span: Math.max(1, cpus / cpusPerSlot || 1),
          labels,
          colors: getTimeChartColors(styles.get(framework)),
        }
      },
    )
    const placed = assignTimeChartSlots(bars)
    const idleBars = (tasks.length > 0 ? placed.gaps : [{ from_s: 0, to_s: now_s }])
      .filter(({ from_s, to_s }) => !isSummary && outages.length === 0 && to_s - from_s >= MIN_IDLE_s)
      .map((gap): TimeChartBar => ({ ...gap, look: 'planned', labels: ['Idle'] }))
    return {
      node: name,
      titles: [`Agent ${name}`, name],
      subtitles: file ? [...(isSummary ? [`has ${file}`] : []), file] : listSizes(total),
      bars: [...idleBars, ...placed.bars, ...outages.map((bar) => nameLostTasks(bar, placed.bars))],
    }
  })
}

/** The wait for a crashed agent is so long that the bars of its tasks are often too short for a label. */
function nameLostTasks(outage: TimeChartBar, bars: readonly TimeChartBar[]): TimeChartBar {
  const lost = bars.flatMap(({ look, to_s, labels }) =>
    look === 'failed' && to_s === outage.from_s ? labels.slice(-1) : [],
  )
  const losses = lost.length > 0 ? [`${outage.labels[0]} while running ${formatTruncatedList(lost)}`] : []
  return { ...outage, span: countTimeChartSlots({ bars }), labels: [...losses, ...outage.labels] }
}
