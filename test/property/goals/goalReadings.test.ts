/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { evaluateAttempt } from '../../../src/assignments/gradeTask.ts'
import { createTaskAttempt } from '../../../src/assignments/taskAttempt.ts'
import { loadTaskSetup, type RunTaskSetup } from '../../../src/assignments/taskSetup.ts'
import { RandomStream } from '../../../src/engine/kernel/random.ts'
import { idsOfItems } from '../../../src/engine/text/collections.ts'
import { LOADING } from '../../support/grading.ts'
import { inputCount } from '../../support/inputCount.ts'
import { BUILT_IN_TASKS } from './builtInTasks.ts'
import { CHORD_READINGS } from './readings/chord.ts'
import { HDFS_READINGS } from './readings/hdfs.ts'
import { MAPREDUCE_READINGS } from './readings/mapReduce.ts'
import { MESOS_READINGS } from './readings/mesos.ts'
import { PAGE_READINGS } from './readings/pages.ts'
import { QUORUM_READINGS } from './readings/quorums.ts'
import { THREAD_READINGS } from './readings/threads.ts'
import { listRunAnswers, observeRun } from './runAttempts.ts'

const READINGS = {
  ...CHORD_READINGS,
  ...HDFS_READINGS,
  ...MAPREDUCE_READINGS,
  ...MESOS_READINGS,
  ...PAGE_READINGS,
  ...QUORUM_READINGS,
  ...THREAD_READINGS,
}

/** `codeTasks.test.ts` has the tasks with functions. */
const TASKS = BUILT_IN_TASKS.filter(({ keyStep }) => !keyStep.task?.functions)

test('every built-in task and challenge has a reading', () => {
  expect(Object.keys(READINGS).toSorted()).toEqual(idsOfItems(TASKS).toSorted())
})

test.for(TASKS)('$id: the verdict agrees with the words', { timeout: 120_000 }, async (item) => {
  const setup = await loadTaskSetup(item, LOADING)
  const { goals, headline = () => true } = READINGS[item.id]
  expect(Object.keys(goals)).toEqual(setup.task.goals?.map(({ says }) => says))
  const random = new RandomStream(fc.readConfigureGlobal().seed ?? 1, 'workload')
  const answers = setup.scenario
    ? await listRunAnswers(setup as RunTaskSetup, inputCount(300), random)
    : PAGE_READINGS[item.id].listStates(random).map((at) => ({ at }))
  const disagreements: string[] = []
  const outcomes = new Set<boolean>()
  for (const text of new Set(answers.map((answer) => JSON.stringify(answer)))) {
    const attempt = await createTaskAttempt(setup, JSON.parse(text))
    const verdicts = await evaluateAttempt(setup, attempt)
    const observed = attempt.scenario ? observeRun(attempt.scenario) : attempt.at
    const untrue = verdicts.filter(({ says }) => !goals[says](observed))
    const isSolved = untrue.length === 0 && Boolean(headline(observed))
    outcomes.add(isSolved)
    // A goal may stay open until another is met, but must never be ticked while its words are false.
    for (const { says } of untrue.filter(({ met }) => met)) disagreements.push(`“${says}” is false: ${text}`)
    if (verdicts.every(({ met }) => met) !== isSolved)
      disagreements.push(`${isSolved ? 'refused' : 'accepted'}: ${text}`)
  }
  expect(disagreements.length, disagreements.slice(0, 4).join('\n')).toBe(0)
  expect(outcomes, 'the attempts include right and wrong ones').toEqual(new Set([true, false]))
})
