import { readFileSync } from 'node:fs'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { renameScenario } from '../../../src/app/routing/newScenario.ts'
import { serializeScenario } from '../../../src/engine/scenario/parse.ts'
import { COURSE_TOPICS } from '../../../src/labs/catalog.ts'
import { loadBuiltInScenario } from '../../../src/store/loading/builtInScenarios.ts'
import { currentKeyStepHeadline, finalKeyStepHeadline, keyStepsOfRun } from '../../../src/store/player/keySteps.ts'
import { setLectureKeySteps } from '../../../src/store/player/lectureKeySteps.ts'
import { editScenario } from '../../../src/store/session/editScenario.ts'
import { scenarioOfCurrentBranch } from '../../../src/store/session/openRun.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { applyUserActions } from '../../../src/store/session/userEdits.ts'
import { backfillChangedAtStepField } from '../../../src/upgrade/backfillChangedAtStepField.ts'
import releasedHeadlines from '../../released/join-50-headlines.json'
import { sampleOf } from '../../support/inputCount.ts'
import { LECTURE_IDS, publicLecture } from '../../support/lectures.ts'
import { publicScenario, publicScenarioNames, publicText, read } from '../../support/scenarios.ts'

beforeAll(() => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('cancelAnimationFrame', () => {})
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
})
afterEach(() => void setLectureKeySteps(undefined))
afterAll(() => vi.unstubAllGlobals())

const opened = () => mainSession.getState().opened
const recorded = () => vi.waitFor(() => expect(opened().isRecording).toBe(false), { timeout: 120_000, interval: 5 })
const atStep = (run, cursor: number) => ({ ...run, cursor, frame: run.recording.frame(cursor) })

async function open(scenario, builtIn?: string) {
  await mainSession.getState().open(scenario, { builtIn })
  await recorded()
}

const openBuiltIn = async (name: string) => open((await loadBuiltInScenario(name)).scenario, name)

async function act(step: number, action) {
  mainSession.getState().goTo(step)
  expect(mainSession.getState().act(action)).toEqual([])
  await recorded()
}

/** Returns the steps at which the page would show a headline, a label, a question or a note of these key steps. */
function stepsWithWrittenText(run, written = run.scenario.beats): number[] {
  const texts = new Set(written.flatMap(({ claim, label, question, notes }) => [claim, label, question, notes]))
  texts.delete(undefined)
  const steps = keyStepsOfRun(run)
    .filter(
      ({ step, definition, isDerived }) =>
        currentKeyStepHeadline(atStep(run, step)) !== undefined ||
        [definition.question, definition.notes, ...(isDerived ? [] : [definition.claim, definition.label])].some(
          (text) => texts.has(text),
        ),
    )
    .map(({ step }) => step)
  return finalKeyStepHeadline(atStep(run, run.length)) === undefined ? steps : [...steps, run.length]
}

describe('after a crash at step 9 of join(50)', () => {
  const CRASH = { do: 'crash', node: 4 }
  let before: number[]
  const expectTextOnlyBeforeCrash = () => expect(stepsWithWrittenText(opened())).toEqual(before)

  beforeAll(async () => {
    await openBuiltIn('chord-join-50')
    const all = stepsWithWrittenText(opened())
    before = all.filter((step) => step <= 9)
    // The later checks still pass after this crash, so they alone would not hide the headlines.
    expect([before.length > 1, all.length > before.length]).toEqual([true, true])
  })

  async function crash() {
    await openBuiltIn('chord-join-50')
    await act(9, CRASH)
  }

  test('only the earlier key steps keep their text', async () => {
    await crash()
    expectTextOnlyBeforeCrash()
  })

  test('a second change later in the run does not bring the text back', async () => {
    await crash()
    await act(15, { do: 'recover', node: 4 })
    expectTextOnlyBeforeCrash()
  })

  test('the saved file does not bring the text back', async () => {
    await crash()
    await open(read(JSON.parse(serializeScenario(scenarioOfCurrentBranch(opened())))))
    expectTextOnlyBeforeCrash()
  })

  test('a file from a release without changed_at_step is recognized, unless it has its own key steps', async () => {
    await crash()
    const { changed_at_step: _, ...branch } = scenarioOfCurrentBranch(opened())
    // These are the headlines of commit f80026ce, which differ from today's.
    const saved = { ...branch, beats: releasedHeadlines.map((claim, i) => ({ ...branch.beats[i], claim })) }
    await open(await backfillChangedAtStepField(saved))
    expectTextOnlyBeforeCrash()
    const edited = { ...saved, actions: [], basedOn: 'chord-join-50' }
    expect((await backfillChangedAtStepField(edited)).changed_at_step).toBe(0)
    const reworded = { ...saved, beats: saved.beats.map((keyStep) => ({ ...keyStep, claim: 'My own words.' })) }
    expect(await backfillChangedAtStepField(reworded)).toBe(reworded)
  })

  test('Undo brings the text back', async () => {
    await crash()
    mainSession.getState().undo()
    await recorded()
    expect(stepsWithWrittenText(opened()).at(-1)).toBeGreaterThan(9)
  })
})

describe('a scenario file with its own key steps', () => {
  const openOwn = () => open({ ...publicScenario('chord-join-50'), title: 'Mine' })
  const changeSeed = () => editScenario('seed', (old) => ({ ...old, seed: 7 }))

  test('shows none of their text after an edit, but still contains them', async () => {
    await openOwn()
    changeSeed()
    await recorded()
    expect(stepsWithWrittenText(opened())).toEqual([])
    expect(opened().scenario.beats).toEqual(read(JSON.parse(publicText('chord-join-50'))).beats)
  })

  test('keeps the text before an action at the end, and shows none after it', async () => {
    await openOwn()
    const end = opened().length
    await act(end, { do: 'crash', node: 4 })
    expect(opened().branch).toBe(0)
    const steps = stepsWithWrittenText(opened())
    expect([steps.length > 0, steps.filter((step) => step > end)]).toEqual([true, []])
  })

  test('keeps the text when it is only renamed', async () => {
    await openOwn()
    const steps = stepsWithWrittenText(opened())
    renameScenario('Another title')
    await recorded()
    expect(stepsWithWrittenText(opened())).toEqual(steps)
  })

  test('does not get the text back when an edited built-in scenario is renamed', async () => {
    await open({ ...publicScenario('chord-join-50'), seed: 7, basedOn: 'chord-join-50' })
    renameScenario('Mine')
    await recorded()
    expect(stepsWithWrittenText(opened())).toEqual([])
  })
})

/** Returns the first change that the page accepts. It refuses some, such as crashing a node that is already down. */
function applyFirstAccepted(run, actions, offset: number) {
  for (const i of actions.keys()) {
    const action = actions[(i + offset) % actions.length]
    const { ok, next } = applyUserActions(run, [action], 1)
    if (ok) return [{ action, next }]
  }
  return []
}

/**
 * Crashes a node and drops a message at every key step of the open run. Only the step of a change decides which text is
 * hidden, so the targets take turns. FUZZ_SEED chooses other targets.
 */
function expectNoTextAfterAnyChange(written) {
  const original = opened()
  const faults = []
  let changes = 0
  for (const [index, { step }] of keyStepsOfRun(original).entries()) {
    const run = atStep(original, step)
    const crashes = run.frame.addresses.map((node) => ({ do: 'crash', node }))
    const drops = run.frame.inFlight.map(({ id }) => ({ do: 'drop', message: id }))
    const offset = index + Number(process.env.FUZZ_SEED ?? 0)
    for (const { action, next } of [crashes, drops].flatMap((actions) => applyFirstAccepted(run, actions, offset))) {
      changes++
      const recorder = next.tree.recorder(next.branch)
      recorder.advance(200_000)
      const { recording } = recorder
      const changed = { ...original, ...next, recording, length: recording.length }
      const steps = stepsWithWrittenText(changed, written).filter((shown) => shown >= next.cursor)
      if (steps.length > 0) faults.push({ step, action, steps })
    }
  }
  expect(faults).toEqual([])
  expect(changes).toBeGreaterThan(0)
}

describe('no written text follows a crash or a dropped message at any key step', { tags: ['slow'] }, async () => {
  const coreLabs = COURSE_TOPICS.filter(({ chapter }) => chapter).map(({ lab }) => lab)
  const lessons = publicScenarioNames.filter((name) => {
    const { lab, beats } = JSON.parse(publicText(name))
    return coreLabs.includes(lab) && beats !== undefined
  })

  test.each(sampleOf(lessons))('in the lesson %s', async (name) => {
    await openBuiltIn(name)
    expectNoTextAfterAnyChange(opened().scenario.beats)
  })

  const lectures = await Promise.all(LECTURE_IDS.map(publicLecture))
  const stops = lectures
    .flatMap(({ sections }) => sections.flatMap((section) => section.stops))
    .filter(({ scenario }) => scenario !== undefined)

  test.each(sampleOf(stops))('in the lecture’s stop $title', async (stop) => {
    await (typeof stop.scenario === 'string' ? openBuiltIn(stop.scenario) : open(stop.scenario))
    setLectureKeySteps({ stop, current: stop.beats[0], onSelect() {} })
    expect(stepsWithWrittenText(opened(), stop.beats)).not.toEqual([])
    expectNoTextAfterAnyChange(stop.beats)
  })
})
