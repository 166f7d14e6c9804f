import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { prepareScenarioForExport } from '../../../src/app/export/shownKeySteps.ts'
import { trySuggestion } from '../../../src/app/outcome/askedQuestion.ts'
import { describeChangesOfRun } from '../../../src/app/outcome/describeChanges.ts'
import { validateScenario } from '../../../src/engine/scenario/parse.ts'
import { toScenarioDocument } from '../../../src/engine/scenario/scenario.ts'
import { mesosLessons } from '../../../src/labs/mesos/lessons.ts'
import { editQuorumSizes } from '../../../src/labs/quorum/actions/editSizes.ts'
import { scenarioFormats } from '../../../src/narration/registry.ts'
import { locateKeySteps } from '../../../src/narration/story/keyStepClaims.ts'
import { formatStepNumber } from '../../../src/scene/stepNumber.ts'
import { createAxisWithEvenKeyStepSpacing } from '../../../src/scene/timeline/keyStepAxis.ts'
import { visibleMessages } from '../../../src/scene/visibleMessages.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import {
  currentKeyStepHeadline,
  finalKeyStepHeadline,
  getHeadlineForUserCodeError,
  keyStepsOfRun,
} from '../../../src/store/player/keySteps.ts'
import { usePlayer } from '../../../src/store/player/player.ts'
import {
  showRunInDefaultSteppingMode,
  steppingModeIfLinkOmitsIt,
  steppingModeToWriteInLink,
} from '../../../src/store/player/steppingMode.ts'
import { editScenario } from '../../../src/store/session/editScenario.ts'
import { performAction } from '../../../src/store/session/performAction.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { omitActionsOfLesson } from '../../../src/store/skippedActionNotice.ts'
import { formatLink, parseLink } from '../../../src/store/url/link.ts'
import { getStepCounterText } from '../../../src/ui/timeline/controls/stepCounterText.ts'
import { publicScenario, publicText } from '../../support/scenarios.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  vi.stubGlobal('fetch', async (address) => new Response(publicText(String(address).replace(/^.*\/(.*)\.json$/, '$1'))))
})
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const player = () => usePlayer.getState()
const keySteps = () => keyStepsOfRun(opened()).map(({ step }) => step)
const recorded = () => vi.waitFor(() => expect(opened().isRecording).toBe(false), { timeout: 60_000 })

async function open(scenario, builtIn?: string) {
  await mainSession.getState().open(scenario, { builtIn })
  await showRunInDefaultSteppingMode()
  await recorded()
}

const openBuiltIn = async (name: string) => open((await loadBuiltInScenario(name)).scenario, name)

/** Presses → until the cursor stops, and returns a value for each step that it visited. */
function visit(read = () => opened().cursor) {
  const values = []
  for (let before = -1; opened().cursor !== before; player().forward()) {
    before = opened().cursor
    values.push(read())
  }
  return values
}

describe('opening a run', () => {
  test('a failing map function replaces the lesson’s headlines with its error', { tags: ['slow'] }, async () => {
    const lesson = publicScenario('mapreduce-word-count')
    const job = { map: "() => { throw new Error('boom') }", reduce: '() => 1' }
    await open({ ...lesson, config: { ...lesson.config, job } })
    const errors = visit(() => JSON.stringify(getHeadlineForUserCodeError(opened()) ?? '').includes('boom'))
    expect(errors).toEqual(errors.map((_, i) => i === 0 || i === errors.length - 1))
    expect(
      keySteps().flatMap(
        (cursor) => currentKeyStepHeadline({ ...opened(), cursor, frame: opened().recording.frame(cursor) }) ?? [],
      ),
    ).toEqual([])
  })

  test('a long run starts at its first key step, and → visits the key steps and then the end', async () => {
    await openBuiltIn('mesos-drf')
    const steps = keySteps()
    expect(steps[0]).toBeGreaterThan(0)
    expect(visit()).toEqual([...new Set([...steps, opened().length])])
    player().toStart()
    player().back()
    expect(opened().cursor).toBe(steps[0])
  })

  test.each(['chord-join-50', 'mesos-challenge-starve'])('%s starts at step 0 in All messages', async (name) => {
    await openBuiltIn(name)
    expect([player().steppingMode, opened().cursor]).toEqual(['events', 0])
  })
})

test('a link includes its mode only if the step does not imply it', async () => {
  await openBuiltIn('mesos-drf')
  expect([steppingModeIfLinkOmitsIt(opened()), steppingModeToWriteInLink(opened())]).toEqual(['keySteps', undefined])
  player().seek(1)
  expect([steppingModeIfLinkOmitsIt(opened()), steppingModeToWriteInLink(opened())]).toEqual(['events', 'keySteps'])
  for (const pace of ['keySteps', 'events'] as const) {
    expect(parseLink(formatLink(opened(), 'hdfs', pace)).link).toMatchObject({
      cursor: 1,
      layer: 'hdfs',
      pace,
    })
  }
})

describe('the user’s own input', () => {
  test('a file without key steps gets 6 to 10, starting when the job is submitted', async () => {
    await open({ ...publicScenario('mapreduce-word-count'), beats: undefined })
    expect(opened().frame.last.input.kind).toBe('submit')
    expect(keySteps().length).toBeGreaterThanOrEqual(6)
    expect(keySteps().length).toBeLessThanOrEqual(10)
    const labels = keyStepsOfRun(opened()).map(({ definition }) => definition.label)
    expect(labels).toEqual([
      'Input',
      'Placement',
      'Map',
      'Combine',
      'Reducers',
      'Shuffle',
      'Barrier',
      'Reduce',
      'Outcome',
    ])
    expect(currentKeyStepHeadline(opened())).toBeUndefined()
  })

  test('a file’s own key steps are used as they are', async () => {
    await open({ ...publicScenario('mesos-drf'), beats: [{ at: 'accept(B)', claim: 'c', check: [] }] })
    expect(keySteps()).toEqual([opened().cursor])
  })

  test('an edit stays in key steps and restarts at the first key step', async () => {
    await openBuiltIn('mesos-drf')
    const [first] = keySteps()
    player().seek(opened().length)
    editScenario('seed', (old) => ({ ...old, seed: 7 }))
    await recorded()
    expect([player().steppingMode, opened().cursor, opened().scenario.seed]).toEqual(['keySteps', first, 7])
  })

  test('a crash by the user is a key step with its own narration', async () => {
    await openBuiltIn('chord-join-50')
    player().seek(10)
    performAction({ do: 'crash', node: 50 })
    await recorded()
    expect(keySteps()).toContain(11)
    expect(currentKeyStepHeadline(opened())).toBeUndefined()
  })

  test('→ stops at the result of a lookup that the user starts', async () => {
    await openBuiltIn('chord-join-50')
    player().setSteppingMode('keySteps')
    player().seek(7)
    expect(performAction({ do: 'lookup', key: 37, from: 4 })).toBe(true)
    await recorded()
    const lookup = opened().recording.operationRecords.find(({ invokedStep }) => invokedStep === 8)
    expect(keySteps()).toContain(8)
    expect(visit()).toContain(lookup.returnedStep)
  })

  test('the final headline stays at the original end if the user then starts a lookup', async () => {
    await openBuiltIn('chord-fingers-80')
    const originalEnd = opened().length
    player().seek(originalEnd)
    const headline = currentKeyStepHeadline(opened())
    expect(headline).toBeDefined()
    expect(performAction({ do: 'lookup', key: 42, from: 80 })).toBe(true)
    await recorded()
    player().seek(opened().length)
    expect(currentKeyStepHeadline(opened()) ?? finalKeyStepHeadline(opened())).toBeUndefined()
    player().seek(originalEnd)
    expect(currentKeyStepHeadline(opened())).toEqual(headline)
  })
})

describe('an edited built-in scenario', () => {
  const headlines = () => keySteps().flatMap((cursor) => currentKeyStepHeadline(atStep(cursor)) ?? [])
  const atStep = (cursor: number) => ({ ...opened(), cursor, frame: opened().recording.frame(cursor) })
  const configured = (old, values) => ({ ...old, config: { ...old.config, ...values } })
  const setDelay = () => editScenario('delay', (old) => ({ ...old, network: { ...old.network, latency_ms: 20 } }))

  test.each([
    ['quorum-overlap', { r: 1 }, { r: 2 }],
    ['mapreduce-hdfs-write', { replication: 2 }, { replication: 3 }],
  ])('%s has no written headlines until the edit is reverted', { tags: ['slow'] }, async (name, changed, original) => {
    await openBuiltIn(name)
    editScenario('config', (old) => configured(old, changed))
    await recorded()
    expect(keySteps().length).toBeGreaterThan(2)
    expect(headlines()).toEqual([])
    editScenario('config', (old) => configured(old, original))
    await recorded()
    expect(headlines()).not.toEqual([])
  })

  test('generated key steps last only until another setting changes', async () => {
    await openBuiltIn('quorum-sliders')
    editQuorumSizes({ w: 1 })
    await recorded()
    expect(headlines()).not.toEqual([])
    setDelay()
    editQuorumSizes({ w: 3 })
    await recorded()
    expect(opened().scenario.config.w).toBe(3)
    expect(headlines()).toEqual([])
  })

  test('a saved file waits for its original', async () => {
    const name = 'mesos-jobs-and-tasks'
    await mainSession.getState().open({ ...publicScenario(name), seed: 7, basedOn: name }, {})
    expect(headlines()).toEqual([])
  })

  test('a saved file that waits for its original does not replace a scenario opened later', async () => {
    const name = 'raft-request'
    const slow = mainSession.getState().open({ ...publicScenario(name), basedOn: name }, {})
    const later = publicScenario('chord-join-50')
    await Promise.all([slow, mainSession.getState().open(later, {})])
    expect(opened().scenario).toBe(later)
  })

  test('an export has the derived key steps', async () => {
    await openBuiltIn('mapreduce-word-count')
    editScenario('reducers', (old) => configured(old, { reducers: 1 }))
    await recorded()
    const { beats } = validateScenario(toScenarioDocument(prepareScenarioForExport(opened())), scenarioFormats).scenario
    const placed = locateKeySteps(opened().recording, beats, true)
    expect(placed.map(({ step, definition }) => [step, definition.claim])).toEqual(
      keyStepsOfRun(opened()).map(({ step, definition }) => [step, definition.claim]),
    )
  })

  test('a Mesos suggestion shows the placed tasks in the schedule', async () => {
    const name = 'mesos-blue-file'
    await openBuiltIn(name)
    trySuggestion(mesosLessons.byScenario[name].suggestion)
    await recorded()
    const { tasks } = opened().protocol.result(opened().frame)
    const placed = tasks.filter(({ agent }) => agent !== null)
    expect(placed.some(({ framework }) => framework === 'Hadoop')).toBe(true)
    const { definition } = keyStepsOfRun(opened()).find(({ step }) => step === opened().cursor)
    expect(definition).toMatchObject({
      claim: expect.stringContaining('without data locality'),
      show: { schedule: true },
    })
  })
})

test('in All messages the counter rises by one up to the end, although background events are skipped', async () => {
  await openBuiltIn('mesos-blue-file')
  player().setSteppingMode('events')
  player().seek(0)
  const { recording, length } = opened()
  const numbers = visit(() => Number(formatStepNumber(recording, opened().cursor)))
  expect(numbers).toEqual(numbers.map((_, i) => i))
  expect(numbers.length).toBeLessThan(length)
  expect(opened().cursor).toBe(length)
  const gap = numbers.find((number) => recording.stopAt(number + 1) - recording.stopAt(number) > 1)
  expect(formatStepNumber(recording, recording.stopAt(gap) + 1)).toBe(`${gap}.1`)
})

test('the counter labels key steps, the steps between them and the end', async () => {
  await openBuiltIn('chord-join-50')
  expect(
    [7, 8, 16].map((step) => Object.values(getStepCounterText(opened(), 'keySteps', step)).join(' ')),
  ).toMatchInlineSnapshot(`
    [
      "Step 2 of 6",
      "After step 2",
      "End of run",
    ]
  `)
})

test('the axis of Key steps mode spaces them evenly and snaps to them', () => {
  const axis = createAxisWithEvenKeyStepSpacing([10, 12, 52], 200, {
    timelinePositionOf: (step) => step,
    stopAt: (number) => number,
  })
  expect([10, 11, 12, 32, 52, 53].map(axis.x)).toEqual([0, 50, 100, 150, 200, 200])
  expect([-30, 60, 170].map(axis.stepAt)).toEqual([10, 12, 52])
})

test('in All messages mode, the same axis reaches the steps between the key steps', () => {
  const everyStep = { timelinePositionOf: (step: number) => step, stopAt: (number: number) => number }
  const axis = createAxisWithEvenKeyStepSpacing([10, 12, 52], 200, everyStep, false)
  expect([-30, 60, 100, 150, 230].map(axis.stepAt)).toEqual([10, 11, 12, 32, 52])
})

test('a headline that was true at its key step does not stay at the end, where it is false', async () => {
  const lesson = publicScenario('mesos-remainder')
  await open({ ...lesson, beats: lesson.beats.slice(0, -1) }, 'mesos-remainder')
  player().seek(keySteps().at(-1))
  expect(currentKeyStepHeadline(opened())).toBeDefined()
  player().seek(opened().length)
  expect(finalKeyStepHeadline(opened())).toBeUndefined()
})

test('the description of a change names the faults of the lesson that the change cancels', async () => {
  const describeCrashAt = async (step) => {
    await openBuiltIn('quorum-put-at-3-get-at-3')
    player().seek(step)
    performAction({ do: 'crash', node: 'N1' })
    return describeChangesOfRun(opened())
  }
  expect(await describeCrashAt(3)).toMatch(/N1, so the lesson skips 2 later message faults/)
  expect(await describeCrashAt(18)).toMatch(/N1$/)
})

test('a link to a changed lesson reports only the skipped actions of the user', async () => {
  await openBuiltIn('chord-join-50')
  const actions = [...opened().scenario.actions, { do: 'drop', message: 99 }]
  const skipped = actions.map((action, index) => ({ action, index }))
  expect(omitActionsOfLesson(skipped, { ...opened().scenario, actions, basedOn: 'chord-join-50' })).toEqual(
    skipped.slice(-1),
  )
})

test('a message shows its delay from the step of the delay on, and the description quotes only its label', async () => {
  await openBuiltIn('quorum-stale-read')
  player().seek(1)
  const [{ id }] = opened().frame.inFlight
  performAction({ do: 'delay', message: id, ms: 100 })
  const delaysAt = (step) => visibleMessages(opened().recording.frame(step)).flatMap(({ look }) => look.delay_ms ?? [])
  expect([delaysAt(1), delaysAt(2)]).toEqual([[], [100]])
  expect(describeChangesOfRun(opened())).toBe('you delayed the message “v1” by 100 ms')
})
