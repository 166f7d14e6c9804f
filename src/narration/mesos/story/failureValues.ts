// The values that show a failure: stuck tasks, and finished tasks that their framework has not learned of.
import { isTaskActive } from '../../../protocols/mesos/state.ts'
import { countReading } from '../../story/outcome.ts'
import { describeLostMesosOffers } from './faultEffects.ts'
import { explainStuckMesosTasks, listStuckMesosTasks } from './stuckTasks.ts'
import { type FinishedMesosRun, listMesosFrameworksOf, listMesosTaskHistories } from './tasks.ts'
import type { MesosValue } from './taskValues.ts'

export function measureStuckMesosTasks(run: FinishedMesosRun): MesosValue {
  const stuck = listStuckMesosTasks(run)
  return {
    id: 'stuck',
    label: 'Stuck tasks',
    about: 'stuckWork',
    reading: countReading(stuck.length),
    isBad: stuck.length > 0,
    isDetail: true,
    evidence: listMesosFrameworksOf(stuck),
    explain: () =>
      stuck.length === 0
        ? { kind: 'noneStuck', outcome: 'No task is stuck' }
        : {
            kind: 'stuck',
            ...explainStuckMesosTasks(run, stuck),
            mechanisms: describeLostMesosOffers(run),
          },
  }
}

export function measureUnreportedMesosTasks(run: FinishedMesosRun): MesosValue {
  const tasks = listMesosTaskHistories(run).filter((task) => task.hasFinished && isTaskActive(task))
  const [first, second] = listMesosFrameworksOf(tasks)
  const names = tasks.length > 1 ? `${tasks.length} tasks have` : `${tasks[0]?.label} has`
  return {
    id: 'unreported',
    label: 'Finished tasks not reported',
    about: 'stuckWork',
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
          },
  }
}
