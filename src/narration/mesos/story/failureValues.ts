import { countReading } from '../../story/outcome.ts'
import { describeLostMesosOffers } from './faultEffects.ts'
import { explainStuckMesosTasks, listStuckMesosTasks } from './stuckTasks.ts'
import {
  type FinishedMesosRun,
  hasMesosExecutionFinished,
  listMesosFrameworksOf,
  listMesosTaskHistories,
} from './tasks.ts'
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
  const tasks = listMesosTaskHistories(run).filter(
    ({ state, executions }) => state !== 'finished' && executions.some(hasMesosExecutionFinished),
  )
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
    explain:
      first === undefined
        ? undefined
        : () => ({
            kind: 'unreported',
            outcome: `${second ? 'The frameworks do' : `${first} does`} not learn that ${names} finished`,
          }),
  }
}
