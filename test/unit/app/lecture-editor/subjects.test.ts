import { describe, expect, test } from 'vitest'
import { getVersionOfCopy } from '../../../../src/app/assignments/student/storedCopies.ts'
import { getVersionOfStop } from '../../../../src/app/assignments/student/studentWork.ts'
import { updateDraftKeyStep } from '../../../../src/app/lecture/editor/model/draftEdits.ts'
import { rewordKeyStep } from '../../../../src/app/lecture/editor/model/headlineMarkup.ts'
import { createLectureDraft, draftToLecture } from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { serializeLecture } from '../../../../src/engine/lecture/lecture.ts'
import { serializeScenario } from '../../../../src/engine/scenario/parse.ts'
import { readScenarioDocument } from '../../../../src/loading/readScenario.ts'
import { areSameKeySteps } from '../../../../src/narration/story/editDescription.ts'
import { completeSubjectsForFile } from '../../../../src/narration/story/subjectsOfHeadline.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { formatLinkToScenarioStart, parseLink } from '../../../../src/store/url/link.ts'
import { readLectureText } from '../../../support/lectures.ts'
import { publicScenarioNames, publicText } from '../../../support/scenarios.ts'

const OLD_KEY_STEP = { at: 'end', claim: 'At the barrier, reducer 1 has all pairs of “be”.', check: [] }
const SUBJECTS = { keys: ['be'], parts: ['reduce 1', 'output 1', 'barrier'] }

test('a translated headline keeps the subjects of the English headline', () => {
  expect(rewordKeyStep('mapreduce', OLD_KEY_STEP, 'Alle Paare sind angekommen.').subjects).toEqual(SUBJECTS)
})

test('a new key replaces only the old key', () => {
  const { subjects } = rewordKeyStep('mapreduce', { ...OLD_KEY_STEP, subjects: SUBJECTS }, 'Follow “not”.')
  expect(subjects).toEqual({ ...SUBJECTS, keys: ['not'] })
})

test('a lab whose figure uses no subjects gets none', () => {
  expect(rewordKeyStep('raft', OLD_KEY_STEP, '[S1] is the leader.').subjects).toBeUndefined()
})

test('a copy without subjects equals its original, but a copy with other subjects does not', () => {
  const original = [{ ...OLD_KEY_STEP, subjects: SUBJECTS }]
  expect(areSameKeySteps([OLD_KEY_STEP], original)).toBe(true)
  expect(areSameKeySteps([{ ...OLD_KEY_STEP, subjects: {} }], original)).toBe(false)
})

test('an exported story step keeps the nodes of its headline, and no key that the format would refuse', () => {
  const keyStep = { at: '', claim: 'Node 58 crashes.', check: [], subjects: {} }
  expect(completeSubjectsForFile('chord', keyStep)).toEqual({ nodes: [58] })
  const subjects = { keys: ['a'.repeat(201)] }
  expect(completeSubjectsForFile('mapreduce', { ...keyStep, subjects })).toEqual({ keys: [] })
})

describe('a key step that lists no subjects', () => {
  const keyStep = { at: 'end', claim: 'Node 58 follows [50].', check: [{ path: 'nodes.50.successor', equals: 58 }] }
  const document = { ...JSON.parse(publicText('chord-join-50')), beats: [{ ...keyStep, notes: 'Ask first.' }] }
  const stops = [
    { title: 'Built in', scenario: 'chord-join-50', beats: [keyStep] },
    { title: 'Own', scenario: document },
    { title: 'Listed', scenario: 'chord-join-50', beats: [{ ...keyStep, subjects: { nodes: [4] } }] },
  ]
  const text = JSON.stringify({ schema: 'clusterscope-lecture/1', title: 'Old', sections: [{ title: 'Chord', stops }] })
  const listNodes = ({ sections }) => sections[0].stops.map(({ beats }) => beats[0].subjects?.nodes)

  test('gets those of its headline in a scenario, and keeps them after an edit', async () => {
    await mainSession.getState().open(readScenarioDocument(document).scenario, { builtIn: undefined })
    expect(mainSession.getState().edit((scenario) => ({ ...scenario, seed: 7 }))).toEqual([])
    expect(mainSession.getState().opened.scenario).toMatchObject({
      seed: 7,
      beats: [{ subjects: { nodes: [58, 50] } }],
    })
  })

  test('gets those of its headline in a lecture, also after the editor has changed the headline', async () => {
    const lecture = await readLectureText(text)
    expect(listNodes(lecture)).toEqual([[58, 50], [58, 50], [4]])
    const draft = createLectureDraft(lecture)
    const [first] = draft.sections[0].stops[0].beats
    for (const lab of ['chord', undefined]) {
      const edited = updateDraftKeyStep(draft, first.id, rewordKeyStep(lab, first, 'Node 44 is next.'))
      expect(listNodes(draftToLecture(edited))[0], lab).toEqual([44])
    }
  })

  test('is saved, linked and hashed as it was written', async () => {
    const { scenario } = readScenarioDocument(document)
    const beats = scenario.beats.map((keyStep) => {
      const { subjects: _, ...rest } = keyStep
      return rest
    })
    const written = { ...scenario, beats }
    expect(serializeScenario(scenario)).toBe(serializeScenario(written))
    expect(parseLink(formatLinkToScenarioStart(scenario)).link.scenario.scenario).toEqual(scenario)
    expect(formatLinkToScenarioStart(scenario)).toBe(formatLinkToScenarioStart(written))
    const lecture = await readLectureText(text)
    const withoutGuesses = JSON.parse(JSON.stringify(lecture).replaceAll(',"subjects":{"nodes":[58,50]}', ''))
    const describeStored = (one) => [
      serializeLecture(one),
      getVersionOfCopy(one),
      one.sections[0].stops.map(getVersionOfStop),
    ]
    expect(describeStored(lecture)).toEqual(describeStored(withoutGuesses))
  })

  test('gets them for the right lab, because each built-in scenario is named after its lab', () => {
    expect(publicScenarioNames.filter((name) => !name.startsWith(`${JSON.parse(publicText(name)).lab}-`))).toEqual([])
  })
})
