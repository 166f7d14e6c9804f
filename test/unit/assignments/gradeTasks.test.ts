/** @module-tag slow */
import { describe, expect, onTestFinished, test } from 'vitest'
import { listAllowedTaskMoves } from '../../../src/assignments/allowedTaskMoves.ts'
import { listAssignmentItems } from '../../../src/assignments/items.ts'
import { createModelHandIn } from '../../../src/assignments/modelAnswers.ts'
import { findAssignmentProblems } from '../../../src/assignments/replayability.ts'
import { createTaskAttempt, readSetting } from '../../../src/assignments/taskAttempt.ts'
import { loadTaskSetup, type RunTaskSetup } from '../../../src/assignments/taskSetup.ts'
import type { TaskAnswer } from '../../../src/engine/lecture/handIn.ts'
import { isLiveSystemPage, type LectureDocument } from '../../../src/engine/lecture/lecture.ts'
import { evaluateTaskInRun, withTaskSettings } from '../../../src/engine/lecture/task.ts'
import { recordingStepLimit } from '../../../src/engine/record/recordingStepLimit.ts'
import { MESOS_DESIGN_FIGURES_BY_NAME } from '../../../src/labs/mesos/pages/design/figures.ts'
import { CONTROLLED_FIELDS_OF_FIGURE } from '../../../src/page-models/mesos/design/figureControls.ts'
import { PAGE_URL_PARSER_LOADERS } from '../../../src/page-models/pageUrlCodecs.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../src/page-models/resultCalculators.ts'
import { useCurrentLectureStopStore } from '../../../src/store/presentedStop.ts'
import { userActionsInBranch } from '../../../src/store/session/allowedMoves.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../../src/store/session/openRun.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import {
  CHAPTER_TASK_STOPS,
  createAssignment,
  createTaskAssignment,
  gradeTask,
  LOADING,
} from '../../support/grading.ts'
import { ASSIGNMENT_IDS, publicLecture } from '../../support/lectures.ts'

const createModelAnswer = async (assignment: LectureDocument) =>
  (await createModelHandIn(assignment, 's1', LOADING)).answers.task as TaskAnswer
const loadSetup = async (assignment: LectureDocument) =>
  (await loadTaskSetup(listAssignmentItems(assignment)[0], LOADING)) as RunTaskSetup
const noPoints = (reason: RegExp) => ({ score: 0, reason: expect.stringMatching(reason) })

test.each(CHAPTER_TASK_STOPS)('$id: the model answer earns the point, and an empty attempt nothing', async (stop) => {
  const assignment = createAssignment(stop)
  expect(await findAssignmentProblems(assignment, LOADING)).toEqual([])
  expect(await gradeTask(assignment, await createModelAnswer(assignment))).toMatchObject({ score: 1 })
  expect(await gradeTask(assignment, {})).toMatchObject(noPoints(/changes nothing/))
})

test.each(ASSIGNMENT_IDS)('%s can be replayed', async (id) => {
  expect(await findAssignmentProblems(await publicLecture(id), LOADING)).toEqual([])
})

describe('the grader agrees with the player', () => {
  const session = () => mainSession.getState()
  async function recordedRun(): Promise<LoadedRun> {
    await expect.poll(() => session().opened?.isRecording, { interval: 1, timeout: 20_000 }).toBe(false)
    return session().opened as LoadedRun
  }

  async function expectSameVerdict(assignment: LectureDocument, { task, scenario }: RunTaskSetup) {
    const run = await recordedRun()
    const moves = [...run.scenario.actions.slice(scenario.actions.length), ...userActionsInBranch(run.tree, run.branch)]
    const settings = Object.fromEntries(task.settings?.map(({ name }) => [name, readSetting(run.scenario, name)]) ?? [])
    const attempt = scenarioOfCurrentBranch(run)
    const verdicts = evaluateTaskInRun(task.goals ?? [], run.protocol, attempt, recordingStepLimit(run.protocol))
    const { answer, reason } = await gradeTask(assignment, { moves, settings })
    expect(answer, reason).toBe(verdicts.every(({ met }) => met) ? 'Solved' : 'Not solved')
  }

  const stops = CHAPTER_TASK_STOPS.filter(({ scenario, beats }) => scenario && !beats[0].task?.functions)
  test.each(stops)('$id, after each move and each setting', async (stop) => {
    const assignment = createAssignment(stop)
    const setup = await loadSetup(assignment)
    const task = { ...setup.task, allowed: listAllowedTaskMoves(setup.task, setup.scenario) }
    // Test files share their modules, and a graded task would restrict the moves of later tests.
    onTestFinished(() => useCurrentLectureStopStore.setState({ task: undefined }))
    useCurrentLectureStopStore.setState({ task: { ...setup.item.keyStep, task } })
    await session().open(setup.scenario, { builtIn: undefined }, { cursor: setup.step })
    for (const { at_step = 0, ...move } of (await createModelAnswer(assignment)).moves ?? []) {
      await recordedRun()
      session().goTo(at_step)
      expect(session().act(move)).toEqual([])
      await expectSameVerdict(assignment, setup)
    }
    for (const { name, values } of setup.task.settings ?? [])
      for (const value of [values[0], values.at(-1)]) {
        const errors = session().edit((old) => ({
          ...old,
          config: withTaskSettings(old.config as object, { [name]: value }),
        }))
        expect(errors).toEqual([])
        await expectSameVerdict(assignment, setup)
      }
  })
})

describe('an answer that the task does not offer earns nothing', () => {
  const crash = (node: string, fields = {}) => ({ do: 'crash', node, at_step: 500, ...fields })
  test.each([
    ['one-disk-fails', { moves: [{ do: 'heal', at_step: 500 }] }, /“heal” is not allowed. You may only crash one/],
    ['one-disk-fails', { moves: [crash('namenode')] }, /“crash namenode” is not allowed/],
    ['one-disk-fails', { moves: [crash('w2'), crash('w3')] }, /too many moves/],
    ['one-disk-fails', { moves: [crash('w2', { at_step: 0 })] }, /before the step at which the task starts/],
    ['one-disk-fails', { moves: [crash('w2', { at_step: undefined })] }, /does not say when/],
    ['one-disk-fails', { moves: [crash('w2', { at_ms: 9000 })] }, /“at_ms”/],
    ['one-disk-fails', { moves: [crash('w2', { omitted: true })] }, /“omitted”/],
    ['one-disk-fails', { moves: [crash('w2', { mark: 'done' })] }, /“mark”/],
    ['one-disk-fails', { moves: [crash('w2', { color: 1 })] }, /not valid in this task/],
    ['repair-the-ring', { moves: [{ do: 'stabilize', node: 'all', at_step: 20 }] }, /“stabilize all” is not allowed/],
    ['a-lookup-with-fingers', { moves: [{ do: 'lookup', from: 16, key: 1, at_step: 5 }] }, /node|Node/],
    ['a-lookup-with-fingers', { moves: [{ do: 'advance', seconds: 9 }] }, /“advance” is not allowed/],
    ['a-lookup-with-fingers', { moves: [{ do: 'lookup', from: 8, key: 1 }] }, /does not say when/],
    ['a-lookup-with-fingers', { moves: [{ do: 'lookup', from: 8, key: 1, at_ms: 0 }] }, /“at_ms”/],
    ['five-replicas', { moves: [crash('N1')] }, /allows no moves/],
    ['five-replicas', { settings: { r: 4, w: 5 } }, /does not offer the setting “w”/],
    ['five-replicas', { settings: JSON.parse('{"__proto__": 1}') }, /does not offer the setting “__proto__”/],
    ['choose-the-timeout', { settings: { timeout_s: 17 } }, /does not offer the value “17”/],
    ['repair-the-combiner', { functions: { reduce: '() => 5' } }, /does not offer the function “reduce”/],
    ['find-a-fair-rule', { at: 'figure=fairness-map&hadoop=1x2' }, /changes the figure/],
    ['how-many-replicas', { at: 'days=1&replicas=3&repair=daily' }, /changes the number of days/],
    ['how-many-replicas', { at: 'days=1000&replicas=3&repair=daily&run=2' }, /changes the random run/],
    ['adding-a-node-to-the-ring', { at: 'keys/12/221692/48/3/+50+5+6' }, /changes the number of keys/],
    ['adding-a-node-to-the-ring', { at: 'keys/32/7/48/3/+50+63+53' }, /changes the seed/],
    ['find-a-fair-rule', { at: 'figure=fairness&rule=turns&hadoop=1x2' }, /changes the allocation rule/],
    ['shorter-tasks', { at: 'figure=task-length&length=12&load=steady' }, /does not offer/],
    ['the-larger-share', { at: 'figure=large-tasks&memory=99' }, /“99” is not a valid value/],
    ['a-standby-namenode', { at: 'log=yes&reports=yes&phase=failover' }, /“yes” is not a valid value/],
    ['your-own-text', { at: 'splits=a%0Aa%0Aa&partitioner=text' }, /changes the partitioner/],
    ['your-own-text', { at: 'splits=a%0Aa%0Aa&words=asTheyStand' }, /changes the handling of case/],
    ['your-own-text', { at: 'question=wordCount&maps=(a,3)&words=pairs' }, /changes the handling of case/],
    ['your-own-text', { at: 'question=wordCount&maps=a%0Aa%0Aa&words=plain&boundaries=k' }, /changes the range/],
    ['your-own-text', { at: 'question=shuffle&maps=a%0Aa%0Aa&words=plain' }, /changes the question/],
    ['how-many-replicas', { settings: { replicas: 3 } }, /on a page/],
  ])('%s: %j', async (stopId, answer, reason) => {
    const grade = await gradeTask(createTaskAssignment(stopId), answer)
    expect(grade).toMatchObject(noPoints(reason))
    expect(grade.undecided).toBeUndefined()
  })
})

test.each([
  ['one-disk-fails', { moves: [null] }],
  ['one-disk-fails', 'solved'],
  ['your-own-job', { functions: { map: 5 } }],
  ['shorter-tasks', { at: 12 }],
])('a damaged answer is undecided: %s, %j', async (stopId, answer) => {
  const grade = await gradeTask(createTaskAssignment(stopId), answer)
  expect(grade).toMatchObject({ ...noPoints(/does not have the form/), undecided: true })
})

test('the grader knows the URL format of every page that can have a graded task', () => {
  const isGraded = (page: string) => !isLiveSystemPage(page) || page === 'mapreduce/hdfs-live'
  expect(Object.keys(PAGE_URL_PARSER_LOADERS)).toEqual(Object.keys(PAGE_RESULTS_CALCULATOR_LOADERS).filter(isGraded))
})

test('the grader offers the controls that each figure of the Mesos design page has', () => {
  const fields = { time: ['now_s'], rule: ['rule', 'hadoop', 'pregel'], sizes: ['hadoop', 'pregel'] }
  for (const [figure, { setting }] of Object.entries(MESOS_DESIGN_FIGURES_BY_NAME))
    expect(CONTROLLED_FIELDS_OF_FIGURE[figure], figure).toEqual(setting && (fields[setting] ?? [setting]))
})

test('without a list of moves, a task allows the faults of its solution and many requests', async () => {
  const { scenario } = await loadSetup(createTaskAssignment('a-lookup-with-fingers'))
  const actions = [{ do: 'crash' }, { do: 'lookup' }, { do: 'crash' }]
  expect(listAllowedTaskMoves({ solution: { actions } }, scenario)).toEqual([
    { do: 'crash', times: 2 },
    { do: 'lookup', times: 20 },
  ])
})

test('a replay gets the scenario with the student’s changes, or the reason for a refusal', async () => {
  const setup = await loadSetup(createTaskAssignment('five-replicas'))
  const apply = (r: number) => createTaskAttempt(setup, { settings: { r } })
  expect(await apply(5)).toMatchObject({ scenario: { config: { r: 5 } } })
  await expect(apply(6)).rejects.toThrow('does not offer')
})

describe('a task with functions', () => {
  const assignment = createTaskAssignment('your-own-job', { hidden_input: 'blue sky\nblue sea\nsecret sea' })
  const [map, reduce] = ['(f, line) => line.split(" ").map((word) => [word, f])', '(k, files) => { emit(k, files) }']

  test('accepts other code with the same output', async () => {
    expect(await gradeTask(assignment, { functions: { map, reduce } })).toMatchObject({ score: 1 })
  })

  test('gives the author’s reason for a missed goal', async () => {
    const { mistake, reason } = await gradeTask(assignment, { functions: { map } })
    expect(mistake).toBe('Reduce gets the file names, but still adds them like numbers.')
    expect(reason).toBe(`The attempt misses the goal “Reduce emits rose → ["A","C"]”. ${mistake}`)
  })

  test.each(['if (k !== "blue") emit(k, files)', 'if (k === "secret") throw new Error(k); emit(k, files)'])(
    'fails on the hidden input without revealing it: %s',
    async (body) => {
      const grade = await gradeTask(assignment, { functions: { map, reduce: `(k, files) => { ${body} }` } })
      expect(grade).toMatchObject(noPoints(/second input/))
      expect(JSON.stringify(grade)).not.toMatch(/secret|blue/)
    },
  )

  test('stops an endless loop', async () => {
    const grade = await gradeTask(assignment, { functions: { map: '() => { for (;;); }', reduce } })
    expect(grade).toMatchObject(noPoints(/^The map function fails: .*loop/))
  })
})

describe('an assignment cannot be replayed', () => {
  const live = {
    id: 'live',
    title: 'Live',
    page: 'quorum/live',
    beats: [{ id: 'task', at: '', claim: 'Go.', check: [], task: {} }],
  }
  test.each([
    [/no question/, createAssignment()],
    [/live system/, createAssignment(live)],
    [/no goals/, createTaskAssignment('five-replicas', { goals: [] })],
    [/no sample solution/, createTaskAssignment('five-replicas', { solution: undefined })],
    [/misses the goal/, createTaskAssignment('five-replicas', { solution: { config: { r: 1 } } })],
    [/before the student/, createTaskAssignment('five-replicas', { goals: [{ says: 'Nothing.', check: [] }] })],
    [/would earn no points/, createTaskAssignment('five-replicas', { settings: undefined })],
    [
      /is not allowed/,
      createTaskAssignment('one-disk-fails', { solution: { actions: [{ do: 'crash', node: 'namenode' }] } }),
    ],
    [/same output/, createTaskAssignment('your-own-job', { hidden_input: 'rose red\ncar red\nrose my' })],
    [/hidden input/, createTaskAssignment('your-own-job', { hidden_input: '\n\n' })],
  ])('%s', async (reason, assignment) => {
    expect(await findAssignmentProblems(assignment, LOADING)).toMatchObject([{ reason: expect.stringMatching(reason) }])
  })
})
