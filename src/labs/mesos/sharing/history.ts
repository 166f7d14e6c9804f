import { ScenarioRun } from '../../../engine/run/run.ts'
import { mesosProtocol } from '../../../protocols/mesos/protocol.ts'
import type { MesosOperationDescription } from '../../../protocols/mesos/result.ts'
import type { AgentCell } from '../agents/cells.ts'
import { AGENTS, type Applied, END_s, HADOOP, HADOOP_COUNT, NOTEBOOKS, sharingScenario } from './load.ts'

/** The categories of agent use, from the bottom of the chart to the top. */
export const USES = ['Hadoop', 'MPI', 'Spark', 'offered'] as const
export type Use = (typeof USES)[number]

/** The state of the cluster during one second. */
export interface Moment {
  readonly cells: readonly AgentCell[]
  /** The number of agents in each category. The remaining agents are free. */
  readonly counts: Readonly<Record<Use, number>>
  /** The number of Hadoop tasks that have not started. */
  readonly waiting: number
}

/** One snapshot for every second from 0 to the end. */
export type History = readonly Moment[]

/** The number of steps to simulate before yielding to the page. */
const SLICE = 400

/** Simulates the cluster with the given remedies. Returns undefined if `shouldContinue` cancels the simulation. */
export async function historyOf(
  applied: readonly Applied[],
  rest: () => Promise<boolean>,
): Promise<History | undefined> {
  const run = new ScenarioRun(mesosProtocol, sharingScenario(applied))
  while (!run.toEnd(run.kernel.steps + SLICE)) if (!(await rest())) return undefined
  const rows = emptyRows()
  const starts: number[] = []
  for (const { description, invoked_us, returned_us } of run.kernel.operations) {
    const told = description as MesosOperationDescription
    const first_s = Math.floor(invoked_us / 1e6)
    if (told.of === 'task') {
      const end_s = Math.min(END_s + 1, Math.ceil((returned_us ?? Number.POSITIVE_INFINITY) / 1e6))
      for (let at_s = first_s; at_s < end_s; at_s++) rows[at_s]?.tasks.set(told.agent, told.framework)
      if (told.framework === HADOOP) starts.push(first_s)
    } else if (told.of === 'offer' && NOTEBOOKS.includes(told.framework)) {
      // The master sometimes skips a second when all frameworks have declined, so count each offer for two seconds.
      for (const agent of Object.keys(told.resources))
        for (const at_s of [first_s, first_s + 1]) rows[at_s]?.offers.set(agent, told.framework)
    }
  }
  return rows.map((row, at_s) => momentOf(row, HADOOP_COUNT - starts.filter((one) => one <= at_s).length))
}

interface Row {
  /** Maps each agent to the framework that ran a task on it in this second. */
  readonly tasks: Map<string, string>
  /** Maps each agent to the notebook that it was offered to. If no task ran there, the notebook declined it. */
  readonly offers: Map<string, string>
}

const emptyRows = (): Row[] => Array.from({ length: END_s + 1 }, () => ({ tasks: new Map(), offers: new Map() }))

const NAMES = Array.from({ length: AGENTS }, (_, i) => `S${i + 1}`)

function momentOf({ tasks, offers }: Row, waiting: number): Moment {
  const counts = { MPI: 0, Hadoop: 0, Spark: 0, offered: 0 }
  const cells = NAMES.map((name): AgentCell => {
    const framework = tasks.get(name)
    const asked = framework === undefined ? offers.get(name) : undefined
    if (framework !== undefined) counts[groupOf(framework)]++
    else if (asked !== undefined) counts.offered++
    return {
      name,
      status: 'member',
      held: framework === undefined ? [] : [{ framework, share: 1 }],
      offered: asked === undefined ? 0 : 1,
      offeredTo: asked === undefined ? [] : [asked],
      declinedBy: [],
    }
  })
  return { cells, counts, waiting }
}

const groupOf = (framework: string): Exclude<Use, 'offered'> =>
  NOTEBOOKS.includes(framework) ? 'Spark' : (framework as 'MPI' | 'Hadoop')

/** Returns Hadoop's average number of agents in the minute after `now_s`. */
export function nextMinute(history: History, now_s: number): number {
  const minute = history.slice(now_s + 1, now_s + 61)
  return Math.round(minute.reduce((sum, { counts }) => sum + counts.Hadoop, 0) / Math.max(1, minute.length))
}
