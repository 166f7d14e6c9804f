import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { haveSameItemsInOrder } from '../../../engine/text/collections.ts'
import {
  type FinishedMesosRun,
  findMesosFinishTime,
  formatMesosSeconds,
  listMesosTaskHistories,
} from '../../../narration/mesos/story/tasks.ts'
import { labelMesosMessage } from '../../../narration/mesos/taskLabels.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import { mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { createStatusBarScanner, type TimeChartStatus } from '../../../ui/diagram/statusBars.ts'
import {
  countTimeChartSlots,
  sumTimeChartWeights,
  type TimeChartBar,
  type TimeChartRow,
} from '../../../ui/diagram/timeChartRows.ts'
import { getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import type { MesosFrame } from '../typedRun.ts'
import { buildAgentTimeRows, CRASHED_STATUS, getTimeChartColors } from './agentTimeRows.ts'

const MAX_STEPS = 3_000
/** Includes the row's part of the gaps and of the axis. */
const MIN_ROW_HEIGHT = 24
/** A master or framework without any bar needs only the space for its name. */
const EMPTY_ROW_HEIGHT = 48
const NETWORK_ROW = ' network'
/** A shorter wait is only the time until the next allocation round. */
const MIN_WAIT_s = 1.5
const MESSAGE_FAULTS: Readonly<Record<string, string>> = { drop: 'lost', delay: 'delayed', duplicate: 'duplicated' }

const STANDBY = 'Standby'
const LEADER: TimeChartStatus = { look: 'plain', labels: ['Leader'] }
const waiting = (...labels: string[]): TimeChartStatus => ({ look: 'planned', labels })

/** Says what holds up a master or a framework. */
function statusOfNode(frame: MesosFrame, name: string): TimeChartStatus {
  const state = frame.state(name)
  if (isNodeCrashed(frame, name)) return CRASHED_STATUS
  if (state?.role === 'framework') {
    if (Object.values(state.tasks).some((task) => task.state === 'waiting'))
      return waiting('Tasks are waiting', 'Waiting')
    const [, launched] =
      Object.entries(state.tasks).find(([task, { state: phase, agent, attempt }]) => {
        const host = frame.state(agent ?? '')
        return phase === 'staging' && host?.role === 'agent' && host.started[name]?.[task] !== attempt
      }) ?? []
    if (launched)
      return waiting(`Waits for its task to start on ${launched.agent}`, `Waits for ${launched.agent}`, 'Waiting')
    const lost = Object.values(state.tasks).find(
      (task) => task.state === 'running' && isNodeCrashed(frame, task.agent ?? ''),
    )
    return lost ? waiting(`Does not know that ${lost.agent} is down`, 'Not informed') : waiting()
  }
  if (state?.role !== 'master') return waiting()
  if (!state.leading) return waiting(STANDBY)
  const [silent] =
    activeAgents(state).find(
      ([agent]) => isNodeCrashed(frame, agent) || areSeparatedByPartition(frame.networkPartition, name, agent),
    ) ?? []
  if (silent) return { look: 'changed', labels: [`Waits for a report from ${silent}`, `Waits for ${silent}`] }
  const [absent] = Object.entries(state.agents).find(([, agent]) => agent.state === 'recovering') ?? []
  if (absent)
    return {
      look: 'changed',
      labels: [
        `New leader: waits for ${absent} to register`,
        `Waits for ${absent} to register again`,
        `Waits for ${absent}`,
      ],
    }
  const holder = state.offers[0]?.framework
  if (holder) return { look: 'changed', labels: [`Resources locked in the offer to ${holder}`, `Locked for ${holder}`] }
  return mesosNodesWithRole(frame, 'master').length > 1 ? LEADER : waiting()
}

/** Closes the gaps that a leader's short waits have left, because the master was the leader during those waits too. */
function joinLeaderBars(bars: readonly TimeChartBar[]): TimeChartBar[] {
  const joined: TimeChartBar[] = []
  for (const bar of bars) {
    const previous = joined.at(-1)
    if (bar.look === LEADER.look && previous?.look === LEADER.look)
      joined.splice(-1, 1, { ...previous, to_s: bar.to_s })
    else joined.push(bar)
  }
  return joined
}

/** A master that crashes right after its election has no time for a bar of its own as the leader. */
function nameCrashOfNewLeader(bar: TimeChartBar, i: number, bars: readonly TimeChartBar[]): TimeChartBar {
  const standby = bars.slice(0, i).findLast(({ labels }) => labels[0] === STANDBY)
  const isNewLeader = standby && standby !== bars[i - 1] && bar.from_s - standby.to_s < MIN_WAIT_s
  return bar.look === 'failed' && isNewLeader
    ? { ...bar, labels: ['Became the leader, then crashed', 'New leader crashed', ...bar.labels] }
    : bar
}

/** Whether the tasks have come exactly as far as in the original run. */
const hasSameProgress = (run: FinishedMesosRun): boolean =>
  run.original !== undefined && haveSameItemsInOrder(describeProgress(run.original), describeProgress(run))

/** Returns the finish time, or else the framework of each task that has started. */
function describeProgress(run: FinishedMesosRun): string[] {
  const tasks = listMesosTaskHistories(run)
  const time_us = findMesosFinishTime(tasks)
  if (time_us !== undefined) return [formatMesosSeconds(time_us)]
  return tasks.flatMap(({ execution, framework }) => (execution ? framework : []))
}

const listCoordinators = (frame: MesosFrame): string[] =>
  [...mesosNodesWithRole(frame, 'master'), ...mesosNodesWithRole(frame, 'framework')].map(([name]) => name)

const scanStatuses = createStatusBarScanner<MesosNodeState>(
  (frame) => [
    [NETWORK_ROW, { look: 'failed', labels: frame.networkPartition ? ['Network partition', 'Partition'] : [] }],
    ...listCoordinators(frame).map((name): [string, TimeChartStatus] => [name, statusOfNode(frame, name)]),
  ],
  { startsAtZero: true, includesRoutineSteps: true },
)

/**
 * Builds the chart of a whole run: its faults, the waits that they caused, and the tasks of each agent.
 * Returns undefined if the run is too large for the chart.
 */
export function buildMesosRunSchedule(run: FinishedMesosRun, frame: MesosFrame, height: number) {
  const { recording, original } = run
  if (recording.length > MAX_STEPS || frame.addresses.length * MIN_ROW_HEIGHT > height) return undefined
  const { barsOf, toSeconds, now_s } = scanStatuses(frame, recording)
  const messageFaults = recording.steps
    .slice(0, frame.cursor)
    .flatMap(({ kind, input, time_us, action }): TimeChartBar[] => {
      const fault = MESSAGE_FAULTS[kind]
      if (fault === undefined || action === undefined) return []
      const labels = [`Message ${fault}: ${labelMesosMessage(input as MesosMessage, frame)}`, `Message ${fault}`, fault]
      return [
        {
          from_s: toSeconds(time_us),
          to_s: toSeconds(time_us),
          look: 'failed',
          canLabelPrecede: toSeconds(time_us) > now_s / 2,
          labels,
        },
      ]
    })
  // A wait of the master that has cost no time must not look like the cause of a delay.
  const isHarmless = hasSameProgress(run)
  const styles = getAllFrameworkStyles(frame)
  const rows: TimeChartRow[] = [
    ...[barsOf(NETWORK_ROW), ...messageFaults.map((bar) => [bar])].flatMap((bars) =>
      bars.length > 0 ? { titles: ['Network'], bars } : [],
    ),
    ...listCoordinators(frame).map((name) => ({
      node: name,
      titles: name.length > 2 ? [name] : [`Framework ${name}`, name],
      ...(styles.has(name) && { look: 'data' as const, colors: getTimeChartColors(styles.get(name)) }),
      bars: joinLeaderBars(
        barsOf(name)
          .map(nameCrashOfNewLeader)
          .filter(
            ({ look, from_s, to_s }) =>
              look === 'failed' ||
              look === LEADER.look ||
              (to_s - from_s >= Math.max(MIN_WAIT_s, now_s / 12) && !(isHarmless && look === 'changed')),
          ),
      ),
    })),
    ...buildAgentTimeRows({ frame, recording }, { showsFiles: true, isSummary: true }).map((row) => ({
      ...row,
      weight: Math.max(1, 0.7 * countTimeChartSlots(row)),
    })),
  ]
  const rowHeight = height / sumTimeChartWeights(rows)
  if (rowHeight < MIN_ROW_HEIGHT) return undefined
  const emptyWeight = Math.min(1, EMPTY_ROW_HEIGHT / rowHeight)
  const [finish_us, before_us] = [run, original].map((one) => one && findMesosFinishTime(listMesosTaskHistories(one)))
  const marker =
    before_us === undefined || isHarmless
      ? undefined
      : { time_s: toSeconds(before_us), label: `Original: ${formatMesosSeconds(before_us)}` }
  const isAtFinish = finish_us !== undefined && Math.abs(toSeconds(finish_us) - now_s) < 0.1
  return {
    name: 'schedule',
    rows: rows.map((row) => (row.bars.length > 0 || row.weight ? row : { ...row, weight: emptyWeight })),
    now_s,
    nowLabel: isAtFinish ? 'Finished' : 'Now',
    marker,
    // The wait for a second attempt can be many times longer than the tasks.
    events_s: listMesosTaskHistories(run).some(({ attempt }) => attempt > 1)
      ? [0, marker?.time_s ?? 0, ...rows.flatMap(({ bars }) => bars.flatMap(({ from_s, to_s }) => [from_s, to_s]))]
      : undefined,
    axisStep_s: Math.max(1, now_s, marker?.time_s ?? 0),
  }
}
