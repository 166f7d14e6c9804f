// The values that describe a group of tasks: all tasks, or those of one framework, job or request.
import { greatest } from 'd3-array'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import type { StoryValue } from '../../story/labStory.ts'
import { countReading, formatOutcomeTime, numberOfReading, textReading, timeReading } from '../../story/outcome.ts'
import { compareMesosTaskStart, explainLostMesosTask, explainMesosWaitForCause } from './faultEffects.ts'
import { explainMesosGain, explainMesosTaskStart, explainWaitingMesosTask } from './scheduling.ts'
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

const findFirst = (causes: readonly MesosCause[], describe: (cause: MesosCause) => Sentence | undefined) =>
  causes.map(describe).find(isNotUndefined)

/** Explains when and where a task has run, by the events that are due to the causes if there are any. */
function explainMesosTaskRun(
  run: FinishedMesosRun,
  task: MesosTaskHistory,
  causes: readonly MesosCause[],
): Sentence | undefined {
  return (
    findFirst(causes, (cause) => explainMesosWaitForCause(run, task, cause)) ??
    explainLostMesosTask(run, task) ??
    findFirst(causes, (cause) => compareMesosTaskStart(task, cause)) ??
    explainMesosTaskStart(run, task)
  )
}

type Measurement = Pick<MesosValue, 'reading' | 'explain'>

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
    const enabled =
      causes[0] && numberWithout(causes) === undefined ? explainMesosGain(run, tasks, causes[0]) : undefined
    const earlier = gain && last.attempt === 1 ? compareMesosTaskStart(last, gain) : undefined
    const outcome = `${subject} finishes after ${formatOutcomeTime(time_us)}${formatInsteadOf(causes)}`
    return { kind: 'finishTime', outcome, mechanism: enabled ?? earlier ?? explainMesosTaskRun(run, last, causes) }
  }
  return { reading: timeReading(time_us), ...(subject !== undefined && { explain }) }
}

/** @param subject the words before the number, such as "B starts". */
export function measureStartedMesosTasks(run: FinishedMesosRun, tasks: MesosTasks, subject: string): Measurement {
  const waiting = new Set(tasks.filter(({ execution }) => execution === undefined))
  const count = tasks.length - waiting.size
  const explainCount = (causes: readonly MesosCause[]): Sentence | undefined => {
    const [next] = waiting
    // A change that lets more tasks start has not acted through the wait of the others.
    if (causes[0] && count > (numberWithout(causes) ?? count)) return explainMesosGain(run, tasks, causes[0])
    if (next === undefined) return undefined
    const stuck = listStuckMesosTasks(run).filter((task) => waiting.has(task))
    if (stuck.length > 0) return explainStuckMesosTasks(run, stuck, causes)
    return (
      findFirst(causes, (cause) => explainMesosWaitForCause(run, next, cause)) ?? explainWaitingMesosTask(run, next)
    )
  }
  const formatNumber = (insteadOf: string) =>
    insteadOf ? formatCount(count, 'task') + insteadOf : `${count} of ${formatCount(tasks.length, 'task')}`
  const explain: MesosValue['explain'] = (causes) =>
    tasks.length === 0
      ? { kind: 'noTasks', outcome: 'The agents stay idle', mechanism: ['no framework has a task to launch'] }
      : {
          kind: 'tasksStarted',
          outcome: `${subject} ${formatNumber(formatInsteadOf(causes))}`,
          mechanism: explainCount(causes),
        }
  return { reading: countReading(count, tasks.length), explain }
}
