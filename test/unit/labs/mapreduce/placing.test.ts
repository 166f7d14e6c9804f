import { describe, expect, it } from 'vitest'
import { buildMachinesModel, listFileReads } from '../../../../src/labs/mapreduce/machines/machinesModel.ts'
import { buildJobViewModel } from '../../../../src/labs/mapreduce/model/jobViewModel.ts'
import { listMovableMapTasks } from '../../../../src/labs/mapreduce/placing/movableTasks.ts'
import { splitAtEndOfJob, withMapTaskInOwnJob } from '../../../../src/labs/mapreduce/placing/ownJob.ts'
import { tryMapTaskOnWorker } from '../../../../src/labs/mapreduce/placing/placeMapTask.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { buildOwnSystem } from '../../../support/ownSystem.ts'

const BUILD = 'mapreduce-build'
const PLACEMENT = 'mapreduce-placement'

const place = (name, ...map_workers) => changeLesson(name, { config: { map_workers } })
const attemptsOf = ({ result }, task) => result.attempts.filter(({ id }) => id.startsWith(`m${task}.`))
const build = (edit) => changeLesson(BUILD, { edit: (document) => ({ ...edit(document), basedOn: BUILD }) })
const buildWithLateActions = (...actions) =>
  build((document) => ({
    ...document,
    actions: [...document.actions, ...actions.map((action, i) => ({ ...action, at_ms: 20_000 + 1000 * i }))],
  }))

/** Places a task as "Build your own" does after the run `before`. */
function placeInBuild(before, choice) {
  const { config, actions } = withMapTaskInOwnJob(before.scenario, before.recording, choice)
  return build((document) => ({ ...document, config, actions }))
}

describe('the setting map_workers', () => {
  it('runs the task on the chosen worker, with the same output', () => {
    const run = place('mapreduce-word-count', { task: 1, worker: 'w6' })
    expect(attemptsOf(run, 1)).toMatchObject([{ node: 'w6', state: 'done' }])
    expect(run.result.output).toEqual(changeLesson('mapreduce-word-count').result.output)
    expect(run.conclusion).toBe(
      'Map task 1 reads over the network. Worker w6 has no replica of split 1. The master would have chosen w2, for a local read.',
    )
  })

  it('reports as the master’s choice the worker of a run without the setting', () => {
    const plain = changeLesson(PLACEMENT)
    for (const task of [0, 1, 2, 3])
      for (const worker of ['w1', 'w2', 'w3', 'w4'])
        expect(tryMapTaskOnWorker(plain.scenario, { task, worker })?.placement).toMatchObject({
          worker,
          masterChoice: attemptsOf(plain, task)[0].node,
        })
  })

  it('lets a task wait for the only slot of its worker', () => {
    const run = place(PLACEMENT, { task: 0, worker: 'w4' }, { task: 1, worker: 'w4' })
    const [[first], [second]] = [attemptsOf(run, 0), attemptsOf(run, 1)]
    expect([first.node, second.node]).toEqual(['w4', 'w4'])
    expect(second.started_us).toBeGreaterThanOrEqual(first.ended_us)
  })

  it('leaves retries and unknown workers to the master', () => {
    const config = { map_workers: [{ task: 1, worker: 'w4' }] }
    const { step } = tryMapTaskOnWorker(changeLesson(BUILD).scenario, config.map_workers[0])
    const crashed = changeLesson(BUILD, { config, actions: [{ do: 'crash', node: 'w4', at_step: step }] })
    expect(attemptsOf(crashed, 1).map(({ node, state }) => [node === 'w4', state])).toEqual([
      [true, 'lost'],
      [false, 'done'],
    ])
    expect(crashed.conclusion).toMatch(/w4 crashed/)
    expect(place(BUILD, { task: 1, worker: 'w9' }).result.attempts).toEqual(changeLesson(BUILD).result.attempts)
    expect(tryMapTaskOnWorker(crashed.scenario, { task: 1, worker: 'w9' })).toBeUndefined()
  })
})

it('offers a lesson’s map tasks only until they have a worker', () => {
  const { recording, scenario } = changeLesson(BUILD)
  const { step } = tryMapTaskOnWorker(scenario, { task: 0, worker: 'w1' })
  const listAt = (cursor, which) =>
    listMovableMapTasks(buildJobViewModel(recording.frame(cursor), scenario.config), which)
  expect(listAt(step - 1, 'waiting')).toEqual([0, 1, 2])
  expect(listAt(step, 'waiting')).toEqual([])
  expect(listAt(step, 'all')).toEqual([0, 1, 2])
  expect(listAt(step - 1, undefined)).toEqual([])
})

describe('Build your own', () => {
  const ADD = { do: 'addWorker', node: 'w5' }
  const CRASH = { do: 'crash', node: 'w4' }

  it('does not correct a choice that is as local as the master’s', () => {
    const { conclusion } = placeInBuild(buildWithLateActions(), { task: 1, worker: 'w3' })
    expect(conclusion).toContain('The master’s choice, w2, would have read locally too.')
  })

  it.each([
    [[ADD], 'The new worker w5 gets no task'],
    [[ADD, CRASH], 'The crash of worker w4 loses no result'],
    [[CRASH, { do: 'recover', node: 'w4' }], 'The recovery of worker w4 changes no task'],
    [[CRASH, { do: 'slow', node: 'w1', factor: 4 }], 'The new speed of worker w1 changes no task'],
    [[{ do: 'crash', node: 'namenode' }], 'cannot be read'],
  ])('concludes with the last of the actions %j', (actions, conclusion) => {
    expect(buildWithLateActions(...actions).conclusion).toContain(conclusion)
  })

  it('runs the job again with the added worker, and keeps the replicas of the splits', () => {
    const before = buildWithLateActions(ADD, { do: 'slow', node: 'w1', factor: 4 }, CRASH)
    const after = placeInBuild(before, { task: 1, worker: 'w5' })
    const listHosts = ({ run }) => run.end.state('master').job.maps.map(({ split }) => split.hosts)
    expect(listHosts(after)).toEqual(listHosts(before))
    expect(attemptsOf(after, 1)).toMatchObject([{ node: 'w5' }])
    expect(after.scenario.actions.slice(-2)).toEqual(before.scenario.actions.slice(-2))
    expect(after.conclusion).toMatch(
      /^Map task 1 reads over the network\. Worker w5 has no replica of split 1\. The master would have chosen w2, for a local read\.$/,
    )
  })

  const crash = (node) => ({ do: 'crash', node })
  const timeOfCrash = ({ recording }) => recording.steps.find(({ kind }) => kind === 'crash').time_us
  const buildWithActions = (...actions) =>
    build((document) => ({ ...document, actions: [...document.actions, ...actions] }))

  it.each([[[]], [[{ ...ADD, at_ms: 20_000 }]]])('keeps the time of a crash during the job, before %j', (later) => {
    const before = buildWithActions({ ...crash('w1'), at_step: 100 }, ...later)
    expect(timeOfCrash(placeInBuild(before, { task: 2, worker: 'w4' }))).toBe(timeOfCrash(before))
  })

  it('keeps the time of a crash between two steps, although the placement removes its event', () => {
    const { steps } = buildWithActions().recording
    const read = steps.findLast(({ node, input }) => node === 'w1' && Object(input).kind === 'data')
    const before = buildWithActions({ ...crash('w2'), at_step: read.index, at_ms: 1000 })
    expect(timeOfCrash(before)).toBe(1e6)
    expect(timeOfCrash(placeInBuild(before, { task: 0, worker: 'w4' }))).toBe(1e6)
  })

  it('keeps the times in order if an action on a message follows the job', () => {
    const before = buildWithActions(
      { do: 'deliver', message: 50, at_ms: 18_462 },
      { ...crash('w3'), at_ms: 18_462 },
      { do: 'slow', node: 'w4', factor: 4, at_step: 37 },
      { ...ADD, at_ms: 32_462 },
      { ...crash('w3'), at_step: 51 },
    )
    const after = placeInBuild(before, { task: 0, worker: 'w5' })
    expect(attemptsOf(after, 0)[0].node).toBe('w5')
    expect(after.scenario.actions.map((action) => action.do).join()).toBe('submit,addWorker,slow,crash,deliver,crash')
  })

  it('draws a remote read as remote after HDFS has copied the split to the task’s worker', () => {
    const { run, scenario, recording } = placeInBuild(buildOwnSystem(BUILD, [crash('w1')]), { task: 0, worker: 'w4' })
    const job = buildJobViewModel(run.end, scenario.config)
    expect(job.splits[0].hosts).toContain('w4')
    const reads = listFileReads(buildMachinesModel(run.end, job), recording)
    expect(reads.filter(({ task }) => task.task === 0).map(({ source }) => source)).not.toContain('w4')
  })

  it('keeps crashes after the job, although the job takes longer', () => {
    const before = buildOwnSystem(BUILD, [crash('w1'), crash('w2')])
    const after = [0, 1, 2].map((task) => ({ task, worker: 'w3' })).reduce(placeInBuild, before)
    expect(after.result.makespan_us).toBeGreaterThan(before.result.makespan_us)
    expect(after.result.attempts.filter(({ state }) => state !== 'done')).toEqual([])
  })

  it('says whether the master’s choice was down at the assignment', () => {
    const choice = { task: 0, worker: 'w2' }
    expect(placeInBuild(buildOwnSystem(BUILD, [crash('w1')]), choice).conclusion).toContain('w1, which was still up')
    const { step } = tryMapTaskOnWorker(buildWithActions().scenario, choice)
    const before = buildWithActions({ ...crash('w1'), at_step: step - 1 })
    expect(placeInBuild(before, choice).conclusion).toContain('w1, whose crash it has not noticed yet')
    expect(tryMapTaskOnWorker(before.scenario, { task: 0, worker: 'w1' })).toBeUndefined()
  })

  it('places a task on a worker that was added after a restart of the master', () => {
    const before = buildOwnSystem(BUILD, [crash('master'), { do: 'recover', node: 'master' }, ADD])
    const choice = { task: 1, worker: 'w5' }
    expect(tryMapTaskOnWorker(splitAtEndOfJob(before.scenario, before.recording).job, choice)).toBeDefined()
    expect(attemptsOf(placeInBuild(before, choice), 1)).toMatchObject([{ node: 'w5' }])
  })

  it('concludes with an action that follows a placement', () => {
    const { config, actions } = placeInBuild(buildWithLateActions(ADD), { task: 1, worker: 'w5' }).scenario
    const run = build((document) => ({ ...document, config, actions: [...actions, { ...CRASH, at_ms: 30_000 }] }))
    expect(run.conclusion).toContain('The crash of worker w4')
  })

  it('concludes with the latest placement, also if it moves a task again', () => {
    const choices = [
      { task: 0, worker: 'w4' },
      { task: 1, worker: 'w1' },
      { task: 0, worker: 'w2' },
    ]
    const run = choices.reduce(placeInBuild, buildWithLateActions())
    expect(run.scenario.config.map_workers).toMatchObject(choices.slice(1))
    expect(run.conclusion).toMatch(
      /^Map task 0 reads from the local disk\. Worker w2 stores split 0\. The master would have chosen the same worker\.$/,
    )
  })
})
