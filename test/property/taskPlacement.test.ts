/** @module-tag slow */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { buildMachinesScene, formatReasonForPlacedTask } from '../../src/labs/mapreduce/machines/machinesScene.ts'
import { buildJobViewModel } from '../../src/labs/mapreduce/model/jobViewModel.ts'
import { explainPlacements, formatReasonForWorker } from '../../src/narration/mapreduce/placement/placementSentences.ts'
import { listTaskPlacements } from '../../src/narration/mapreduce/placement/taskPlacements.ts'
import { narratedMapReduceProtocol } from '../../src/narration/mapreduce/protocol.ts'
import { workerConfigsOf } from '../../src/protocols/mapreduce/config.ts'
import { createStillSceneInput } from '../../src/scene/sceneInput.ts'
import { publicScenario, recorded } from '../support/scenarios.ts'
import { AREAS } from '../support/scenes.ts'
import { jobsWithUserActions, survivableJobs } from './mapreduceArbitraries.ts'

/** Returns the scheduler's own reports, each with the tasks that the workers had just before it. */
function listDecisions(recording) {
  return recording.steps
    .filter(({ node, after }) => node === 'master' && after?.job)
    .flatMap((step) => {
      const facts = step.facts.filter(({ kind }) => kind === 'attemptAssigned')
      return facts.map((fact, i) => {
        const later = facts.slice(i).map(({ task, attempt }) => `${task}.${attempt}`)
        const tasksOf = (name, kind) => step.after.workers[name][kind].filter((id) => !later.includes(id))
        return { ...fact, step: step.index, master: step.after, tasksOf, frame: recording.frame(step.index) }
      })
    })
}

/** Its map tasks wait so long that HDFS replaces the replicas of w1 first. Random jobs are too short for this. */
const lesson = publicScenario('mapreduce-placement-replicas')
const jobWithRepair = {
  ...lesson,
  config: {
    ...lesson.config,
    replication: 2,
    split_bytes: 9,
    heartbeat_s: 10,
    timeout_s: 20,
    costs: { ...lesson.config.costs, task_start_s: 30 },
  },
  actions: [...lesson.actions, { do: 'crash', node: 'w1', at_ms: 5000 }],
}

const namesIn = (text) => text.match(/w\d+/g) ?? []

function checkReason(placement, { task, attempt, worker, locality, backup, master, tasksOf, frame }, seen) {
  const { job, workers } = master
  const { attempts, split } = [...job.maps, ...job.reduces].find(({ id }) => id === task)
  const text = `${formatReasonForWorker(placement)}. ${sentenceToText(explainPlacements([placement]))}`
  const says = (phrase) => text.includes(phrase) && Boolean(seen.add(phrase))
  const isFree = (name, kind) => workers[name].alive && tasksOf(name, kind).length < workers[name].slots
  const hasTried = (name) =>
    attempts.slice(0, attempt).some((one) => one.worker === name && /running|failed/.test(one.state))
  expect([placement.id, placement.worker]).toEqual([`${task}.${attempt}`, worker])
  expect(isFree(worker, split ? 'maps' : 'reduces')).toBe(true)
  expect(says('sends a backup')).toBe(backup)
  expect(says('sends a retry')).toBe(!backup && attempt > 0)
  if (!backup && attempt > 0) {
    const [, lostOn, failedOn] = /on (w\d+) is lost|has failed on (w\d+)/.exec(text)
    const isCause = ({ worker, state, why }) =>
      state === 'lost' || why?.kind === 'outputUnavailable'
        ? says('is lost') && worker === lostOn
        : state === 'failed' && worker === failedOn
    expect(attempts.slice(0, attempt).some(isCause), text).toBe(true)
  }
  const saysIdle = says('first idle worker') || says('idle; ')
  expect(saysIdle || says('fewest running tasks')).toBe(locality === null)
  if (locality === null) {
    const loadOf = (name) => tasksOf(name, 'maps').length + tasksOf(name, 'reduces').length
    const others = Object.keys(workers).filter((name) => isFree(name, 'reduces') && !hasTried(name))
    expect(saysIdle).toBe(loadOf(worker) === 0)
    const earlier = Object.keys(workers).slice(0, Object.keys(workers).indexOf(worker))
    expect(says('first idle worker')).toBe(saysIdle && earlier.length === 0)
    const [, ...clauses] = formatReasonForWorker(placement).split('; ')
    const sizeOf = (clause) => Number(/(\d+) workers/.exec(clause)?.[1] ?? namesIn(clause).length)
    expect(clauses.reduce((sum, clause) => sum + sizeOf(clause), 0)).toBe(saysIdle ? earlier.length : 0)
    for (const clause of clauses)
      for (const name of namesIn(clause)) {
        const truth = { busy: loadOf(name) > 0, dead: !workers[name].alive, tried: hasTried(name) }
        expect(truth[clause.split(' ').at(-1)], text).toBe(true)
      }
    if (attempt === 0 && loadOf(worker) === 0) expect(others.find((name) => loadOf(name) === 0)).toBe(worker)
    return expect(others.filter((name) => loadOf(name) < loadOf(worker))).toEqual([])
  }
  expect(says('stores split')).toBe(locality === 'node')
  expect(split.hosts.includes(worker)).toBe(locality === 'node')
  if (says('rack has split')) expect(split.hosts.map((host) => workers[host].rack)).toContain(workers[worker].rack)
  if (locality === 'node') return
  const blocks = Object.entries(frame.state('namenode').files).find(([name]) => name === split.file)?.[1] ?? []
  const block = blocks.find((_, i) => split.offset < blocks.slice(0, i + 1).reduce((sum, { bytes }) => sum + bytes, 0))
  expect(says('new replica')).toBe(block?.replicas.includes(worker) ?? false)
  if (says('new replica')) return
  const [, place = '', clauses = ''] =
    / on (w[^.]*?), (?:which|but) ([^.]*)\.$/.exec(text.slice(text.lastIndexOf('because'))) ?? []
  expect(namesIn(place)).toEqual(split.hosts)
  for (const clause of clauses.split(', and ').filter(Boolean))
    for (const name of namesIn(namesIn(clause).length > 0 ? clause : place)) {
      const [reason] = /no free slot|marked dead|already tried/.exec(clause)
      seen.add(reason)
      const truth = {
        'no free slot': workers[name].alive && !isFree(name, 'maps'),
        'marked dead': !workers[name].alive,
        'already tried': hasTried(name),
      }
      expect(truth[reason], text).toBe(true)
    }
}

test('every stated reason for a placement agrees with the facts of the scheduler, also after crashes', {
  timeout: 0,
}, async () => {
  const seen = new Set()
  const check = (scenario) => {
    const recording = recorded(narratedMapReduceProtocol, scenario)
    const [placements, decisions] = [listTaskPlacements(recording), listDecisions(recording)]
    expect(placements.map(({ assignment }) => assignment.sentStep)).toEqual(decisions.map(({ step }) => step))
    for (const [i, placement] of placements.entries()) checkReason(placement, decisions[i], seen)
    for (const step of [decisions[0]?.step ?? 0, decisions.at(-1)?.step ?? 0, recording.length])
      for (const { box } of [AREAS.desktop, AREAS.phone]) {
        const frame = recording.frame(step)
        const scene = buildMachinesScene(
          createStillSceneInput(frame, scenario.config, box, {}),
          buildJobViewModel(frame, scenario.config),
        )
        expect([...scene.cards, ...scene.racks.flatMap(({ machines }) => machines)]).toHaveLength(
          workerConfigsOf(scenario.config).length,
        )
        // The replicas may have moved since a task ended.
        for (const task of scene.placements.filter(({ state, kind }) => state !== 'running' && kind === 'map'))
          expect(formatReasonForPlacedTask(task)).toMatch(/\bhad\b/)
      }
  }
  await fc.assert(fc.property(fc.oneof(survivableJobs, jobsWithUserActions), check), {
    numRuns: 200,
    examples: [[jobWithRepair]],
  })
  expect(seen).toEqual(
    new Set([
      'already tried',
      'first idle worker',
      'idle; ',
      'fewest running tasks',
      'marked dead',
      'no free slot',
      'rack has split',
      'sends a backup',
      'sends a retry',
      'stores split',
      'new replica',
      'is lost',
    ]),
  )
})
