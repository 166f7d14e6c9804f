// The values that describe a group of tasks: all tasks, or those of one framework, job or request.
import { greatest, max } from 'd3-array'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import type { StoryValue, ValueExplanation } from '../../story/labStory.ts'
import { countReading, formatOutcomeTime, numberOfReading, textReading, timeReading } from '../../story/outcome.ts'
import {
  compareMesosTaskStart,
  explainLostMesosTask,
  explainMesosWaitForCause,
  listExtraMesosStarts,
} from './faultEffects.ts'
import { explainMesosTaskStart, explainWaitingMesosTask } from './scheduling.ts'
import { explainStuckMesosTasks, listStuckMesosTasks } from './stuckTasks.ts'
import {
  type FinishedMesosRun,
  findMesosFinishTime,
  findMesosTaskIn,
  type MesosCause,
  type MesosTaskHistory,
  type MesosTasks,
} from './tasks.ts'

export type MesosValue = StoryValue<FinishedMesosRun>

const numberWithout = ([cause]: readonly MesosCause[]) => cause?.without && numberOfReading(cause.without.reading)

type Measurement = Pick<MesosValue, 'reading' | 'settledStep' | 'explain'>

/** @param subject such as "The last task". Without it, the value appears only in the table. */
export function measureMesosFinishTime(run: FinishedMesosRun, tasks: MesosTasks, subject?: string): Measurement {
  const time_us = findMesosFinishTime(tasks)
  if (time_us === undefined) return { reading: textReading('Not finished') }
  const explain: MesosValue['explain'] = (causes) => {
    // An earlier end is due to the task that would have been the last.
    const gain = time_us < (numberWithout(causes) ?? 0) ? causes[0] : undefined
    const last = greatest(
      tasks,
      (task) => findMesosTaskIn(gain?.repeated ?? run, task)?.execution?.returnedStep ?? 0,
    ) as MesosTaskHistory
    const events = causes.flatMap((cause) => [
      ...(gain ? [] : explainMesosWaitForCause(run, last, cause)),
      ...compareMesosTaskStart(last, cause),
    ])
    return {
      kind: 'finishTime',
      outcome: `${subject} finishes after ${formatOutcomeTime(time_us)}${formatInsteadOf(causes)}`,
      mechanisms: causes.length > 0 ? events : explainLostMesosTask(run, last),
      detail: explainMesosTaskStart(run, last),
    }
  }
  const settledStep = max(tasks, ({ execution }) => execution?.returnedStep)
  return { reading: timeReading(time_us), settledStep, ...(subject !== undefined && { explain }) }
}

/** @param subject the words before the number, such as "B starts". */
export function measureStartedMesosTasks(run: FinishedMesosRun, tasks: MesosTasks, subject: string): Measurement {
  const waiting = new Set(tasks.filter(({ executions }) => executions.length === 0))
  const count = tasks.length - waiting.size
  const explainCount = (causes: readonly MesosCause[]): Pick<ValueExplanation, 'mechanisms' | 'detail'> => {
    const [next] = waiting
    const stuck = listStuckMesosTasks(run).filter((task) => waiting.has(task))
    // A change that lets more tasks start has not acted through the wait of the others.
    const isGain = count > (numberWithout(causes) ?? count)
    const waits = next && !isGain ? causes.flatMap((cause) => explainMesosWaitForCause(run, next, cause)) : []
    return {
      mechanisms: [...waits, ...causes.flatMap((cause) => listExtraMesosStarts(run, cause))],
      detail: stuck.length > 0 ? explainStuckMesosTasks(run, stuck).detail : next && explainWaitingMesosTask(run, next),
    }
  }
  const formatNumber = (insteadOf: string) =>
    insteadOf ? formatCount(count, 'task') + insteadOf : `${count} of ${formatCount(tasks.length, 'task')}`
  const explain: MesosValue['explain'] = (causes) =>
    tasks.length === 0
      ? { kind: 'noTasks', outcome: 'The agents stay idle', detail: ['no framework has a task to launch'] }
      : {
          kind: 'tasksStarted',
          outcome: `${subject} ${formatNumber(formatInsteadOf(causes))}`,
          ...explainCount(causes),
        }
  return { reading: countReading(count, tasks.length), explain }
}
