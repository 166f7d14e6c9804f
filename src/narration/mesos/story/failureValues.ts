// The values that show a failure: stuck tasks, and finished tasks that their framework has not learned of.
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import { isTaskActive } from '../../../protocols/mesos/state.ts'
import { say } from '../../sentence.ts'
import { countReading } from '../../story/outcome.ts'
import { explainStuckMesosTasks, listStuckMesosTasks } from './stuckTasks.ts'
import {
  type FinishedMesosRun,
  listMesosFrameworksOf,
  listMesosTaskHistories,
  type MesosTasks,
  nameMesosTasks,
} from './tasks.ts'
import type { MesosValue } from './taskValues.ts'

export function measureStuckMesosTasks(run: FinishedMesosRun): MesosValue {
  const stuck = listStuckMesosTasks(run)
  return {
    id: 'stuck',
    label: 'Stuck tasks',
    reading: countReading(stuck.length),
    isBad: stuck.length > 0,
    isDetail: true,
    evidence: listMesosFrameworksOf(stuck),
    explain: (causes) =>
      stuck.length === 0
        ? { kind: 'noneStuck', outcome: 'No task is stuck' }
        : {
            kind: 'stuck',
            outcome: `${nameMesosTasks(stuck)} cannot run`,
            mechanism: explainStuckMesosTasks(run, stuck, causes),
          },
  }
}

export function measureUnreportedMesosTasks(run: FinishedMesosRun): MesosValue {
  const tasks = listMesosTaskHistories(run).filter((task) => task.hasFinished && isTaskActive(task))
  const [first, second] = listMesosFrameworksOf(tasks)
  const names = tasks.length > 1 ? `${tasks.length} tasks have` : `${tasks[0]?.label} has`
  return {
    id: 'unreported',
    label: 'Unreported finished tasks',
    reading: countReading(tasks.length),
    isBad: tasks.length > 0,
    isDetail: true,
    evidence: listMesosFrameworksOf(tasks),
    explain: () =>
      first === undefined
        ? { kind: 'allReported', outcome: 'The frameworks know of every finished task' }
        : {
            kind: 'unreported',
            outcome: `${second ? 'The frameworks do' : `${first} does`} not learn that ${names} finished`,
            // A framework that is not running would miss even an update that arrives.
            mechanism: tasks.some(({ framework }) => isNodeUp(run.end, framework))
              ? traceStatusUpdates(run, tasks)
              : undefined,
          },
  }
}

/** Says how far the status updates about the ends of the tasks have come. */
function traceStatusUpdates({ recording, end }: FinishedMesosRun, tasks: MesosTasks): Sentence {
  const delivered = recording.messages.filter(
    ({ to, lost, endStep }) => !lost && endStep <= recording.length && end.state(to)?.role === 'master',
  )
  const attempts = new Set(
    delivered
      .map(({ message }) => message as MesosMessage)
      .flatMap((message) =>
        message.kind === 'report' ? message.updates : message.kind === 'statusUpdate' ? [message.update] : [],
      )
      .flatMap(({ framework, task, attempt, state }) =>
        state === 'finished' ? `${framework}:${task} ${attempt}` : [],
      ),
  )
  const count = tasks.filter((task) => attempts.has(`${task.framework}:${task.name} ${task.attempt}`)).length
  const updates = tasks.length > 1 ? 'the status updates' : `the status update from ${tasks[0]?.agent}`
  if (count === 0) return say`${updates} did not reach the master`
  if (count === tasks.length) return say`${updates} got only as far as the master`
  return say`${formatCount(count, 'status update')} got only as far as the master, and ${tasks.length - count} did not reach the master`
}
