import { expect, test } from 'vitest'
import { RandomStream } from '../../../../src/engine/kernel/random.ts'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { convertOfferAnswerToAction, findAgentsWithRoomForTask } from '../../../../src/labs/mesos/answer/draft.ts'
import { mesosBeliefs } from '../../../../src/labs/mesos/beliefs/masterBeliefs.ts'
import { mesosBuilderRules as rules } from '../../../../src/labs/mesos/builder/rules.ts'
import {
  createAddAgentAction,
  createAddFrameworkAction,
  createAddOwnFrameworkAction,
  createAddTaskAction,
} from '../../../../src/labs/mesos/model/additions.ts'
import { findOffersAwaitingUser, findOffersOpenToUser } from '../../../../src/labs/mesos/model/openOffers.ts'
import { getMesosNodeMenuItems } from '../../../../src/labs/mesos/nodeActions.ts'
import { narratedMesosProtocol as protocol } from '../../../../src/narration/mesos/protocol.ts'
import { formatShortMesosTask } from '../../../../src/narration/mesos/taskLabels.ts'
import { createFinishedRun } from '../../../../src/narration/story/finishedRun.ts'
import { checkBeliefs } from '../../../../src/scene/beliefs.ts'
import { describeSettledRun, findLastSettledStep } from '../../../../src/scene/builder/builderSentence.ts'
import { ClockSchedule } from '../../../../src/scene/builder/clockSchedule.ts'
import { listGestures, locateGestures } from '../../../../src/scene/builder/gestures.ts'
import { publicScenario, read } from '../../../support/scenarios.ts'
import { recordedMesos } from './support.ts'

const builtIn = publicScenario('mesos-build')

/** Records the cluster. As on the page, the run goes on until the consequence of the last action shows. */
function record(actions) {
  const scenario = read({ ...toScenarioDocument(builtIn), basedOn: 'mesos-build', actions })
  const recording = recordedMesos(scenario)
  const end = recording.frame(recording.length)
  const seconds = protocol.story.secondsUntilConsequence(createFinishedRun(protocol, scenario, recording, builtIn))
  if (seconds !== undefined) return record([...actions, { do: 'advance', seconds, at_ms: end.now_us / 1000 }])
  return { protocol, scenario, recording, end, gestures: locateGestures(listGestures(scenario, builtIn), recording) }
}

function act(run, action, step = run.recording.length) {
  const isAtEnd = step === run.recording.length
  const kept = run.scenario.actions.filter(
    (one, i) => one.do !== 'advance' || run.recording.steps.some((done) => done.action === i && done.index <= step),
  )
  return record([...kept, { ...action, ...(isAtEnd ? { at_ms: run.end.now_us / 1000 } : { at_step: step }) }])
}

const build = (...gestures) =>
  gestures.reduce((run, gesture) => act(run, typeof gesture === 'function' ? gesture(run.end) : gesture), record([]))
const settledText = (run) => sentenceToText(describeSettledRun(rules, run))
const activityAt = (run, step) => sentenceToText(rules.describeActivity(run.recording.frame(step), run.scenario))

const addFramework = (world) => createAddFrameworkAction(world, true)
const addTask = (world) => createAddTaskAction(world, 'Hadoop', true)
const placeOnS2 = (world) => convertOfferAnswerToAction(findOffersAwaitingUser(world)[0], { 'task 1': 'S2' })
const crash = (node: string) => ({ do: 'crash', node })
const fillAgent = Array(5).fill(addTask)

test.each([
  [[], 'Agent S1 and framework Hadoop registered with the master. The cluster now has 8 CPUs, 8 GB.'],
  [
    [createAddAgentAction],
    'You added agent S2. Agent S2 registered with the master. The cluster now has 16 CPUs, 16 GB.',
  ],
  [[addTask], 'You added task H1 to Hadoop. Task H1 now runs on S1. The dominant share is now 25% for Hadoop.'],
  [fillAgent, 'You added task H5 to Hadoop. Task H5 is waiting, and no agent has enough free resources.'],
  [
    [createAddOwnFrameworkAction],
    'You added framework MPI. Framework MPI registered with the master. The offer to MPI waits for your answer. Drag a task onto an offered agent.',
  ],
  [
    [createAddAgentAction, createAddOwnFrameworkAction, placeOnS2],
    'You placed task M1 on S2. Task M1 now runs on S2. The dominant share is now 13% for MPI.',
  ],
  [
    [addTask, createAddAgentAction, crash('S1')],
    'You crashed agent S1. After a timeout, the master marked S1 dead. Task H1 was lost and runs again on S2. The cluster now has 8 CPUs, 8 GB.',
  ],
  [[addTask, crash('Hadoop')], 'You crashed framework Hadoop. After a timeout, the master marked Hadoop disconnected.'],
  [[addTask, crash('master')], 'You crashed the master. No master is making offers. Task H1 kept running.'],
  [
    [addTask, crash('master'), { do: 'recover', node: 'master' }],
    'You recovered the master. The master rebuilt its state from the agents’ registrations. Task H1 kept running.',
  ],
  [
    [addTask, { do: 'finish', framework: 'Hadoop', task: 'task 1' }],
    'You finished task H1. Task H1 has finished. The dominant share is now 0% for Hadoop.',
  ],
  [[crash('master'), createAddAgentAction], 'You added agent S2. No master is making offers. S2 has not registered.'],
  [[{ do: 'allocate' }], 'You started an allocation round. The running tasks and the shares are the same as before.'],
])('the settled cluster says what has changed (%#)', (gestures, expected) => {
  expect(settledText(build(...gestures))).toBe(expected)
})

test('after a crash, the sentence names the wrong belief, which lasts about 3 s on the clock', () => {
  const run = build(addTask, crash('S1'))
  const [, { step }] = run.gestures
  expect(activityAt(run, step)).toBe(
    'Agent S1 has crashed, but the master does not know yet. It marks S1 dead after 5 missed heartbeats.',
  )
  const wait_s = (run.end.now_us - run.recording.step(step).time_us) / 1e6
  expect(wait_s / rules.findRate(run.scenario)).toBeCloseTo(3, 0)
})

test('an agent that joins a restarted master does not keep the clock running', () => {
  const { recording, scenario, gestures } = build(
    crash('master'),
    { do: 'recover', node: 'master' },
    createAddAgentAction,
  )
  const schedule = new ClockSchedule(recording, {
    rate: rules.findRate(scenario),
    isFollowed: () => false,
    actionSteps: [],
  })
  expect(schedule.end_ms - schedule.positionOfStep(gestures.at(-1).step)).toBeLessThan(2000)
})

test('a framework that was added after stepping back gets a task at the end', () => {
  const start = record([])
  const stepped = act(start, addFramework(start.end), start.recording.length - 1)
  const { end } = act(stepped, createAddTaskAction(stepped.end, 'MPI', true))
  expect(end.state('MPI').tasks['task 1']).toMatchObject({ state: 'running', agent: 'S1' })
})

function listOfferedActions(frame) {
  const options = { canBuild: true, canPlaceTasks: true, onResize: () => {} }
  const placements = findOffersOpenToUser(frame).flatMap((offer) =>
    offer.waiting.flatMap(([name, task]) =>
      findAgentsWithRoomForTask(task, offer.offered).map((agent) =>
        convertOfferAnswerToAction(offer, { [name]: agent }),
      ),
    ),
  )
  const items = frame.addresses.flatMap((node) => getMesosNodeMenuItems(node, frame, options))
  const additions = [createAddAgentAction, addFramework, createAddOwnFrameworkAction].map((create) => create(frame))
  const actions = items.flatMap(({ action }) => action ?? [])
  return [
    ...additions,
    ...placements,
    ...actions,
    ...actions.filter((action) => ['submit', 'recover'].includes(action.do)),
  ]
}

/** Returns the agent of each task that really runs, by the task's label. */
const locateTasks = (frame) =>
  new Map(
    frame.addresses
      .filter((node) => frame.state(node).role === 'agent' && frame.status(node) === 'up')
      .flatMap((node) =>
        frame.state(node).tasks.map(({ framework, task }) => [formatShortMesosTask(frame, framework, task), node]),
      ),
  )

function checkSettledSentence(run) {
  const text = settledText(run)
  const [before, after] = [run.recording.frame(findLastSettledStep(run)), run.end].map(locateTasks)
  const namesIn = (pattern) => pattern.exec(text)?.[1].split(/, | and /) ?? []
  const tasksThat = (verb) => namesIn(new RegExp(`Tasks? ([^.]+?) (?:${verb})`))
  expect(text).not.toMatch(/undefined|because| {2}/)
  for (const task of tasksThat('now runs?')) expect([before.has(task), after.has(task)], text).toEqual([false, true])
  for (const task of tasksThat('no longer runs?'))
    expect([before.has(task), after.has(task)], text).toEqual([true, false])
  for (const task of tasksThat('kept running')) expect(after.get(task), text).toBe(before.get(task))
  for (const task of tasksThat('is waiting|are waiting')) expect(after.has(task), text).toBe(false)
  for (const agent of namesIn(/marked ([^.]+?) dead/))
    expect(run.end.state('master').agents[agent].state, text).toBe('lost')
  if (text.includes('same as before')) expect(after, text).toEqual(before)
}

test.each([1, 2, 3, 4])('random gestures are accepted, and the sentences hold against the frames (seed %i)', (seed) => {
  const random = new RandomStream(seed, 'workload')
  const pick = (count: number) => random.below(count)
  for (let round = 0; round < 6; round++) {
    let run = record([])
    for (let i = 0; i < 10; i++) {
      const { recording, gestures } = run
      const first = Math.max(3, gestures.at(-1)?.step ?? 0)
      const step = pick(2) === 0 ? recording.length : first + pick(Math.min(12, recording.length - first + 1))
      const offered = listOfferedActions(recording.frame(step))
      const action = offered[pick(offered.length)]
      expect(protocol.script.checkPreconditions(action, recording.frame(step))).toEqual([])
      run = act(run, action, step)
      expect(run.gestures, JSON.stringify(run.scenario.actions)).toHaveLength(i + 1)
      checkSettledSentence(run)
      const wrong = (frame) =>
        checkBeliefs(mesosBeliefs, frame, 'master').tables.flatMap(({ rows }) => rows.filter(({ truth }) => truth))
      const next = run.recording.frame(step + 1)
      if (/but the master does not know/.test(activityAt(run, step + 1))) expect(wrong(next)).not.toEqual([])
      if (run.end.status('master') === 'up')
        expect(
          wrong(run.end).filter(({ believed }) => believed.startsWith('alive')),
          JSON.stringify(run.scenario.actions),
        ).toEqual([])
    }
  }
})
