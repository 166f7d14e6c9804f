/** @module-tag slow */
import * as fc from 'fast-check'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { RingFigure } from '../../src/labs/chord/components/ring/RingFigure.tsx'
import { listChordToggles } from '../../src/labs/chord/model/ringToggles.ts'
import { buildChordScene } from '../../src/labs/chord/scene.ts'
import { narratedChordProtocol as protocol } from '../../src/narration/chord/protocol.ts'
import { notationOf } from '../../src/narration/notationOf.ts'
import { narrateStep, narrateStepAsText } from '../../src/narration/stepSentence.ts'
import { explainRecordedRun } from '../../src/narration/story/explainRun.ts'
import { chordResult, publicScenario, recordedChord } from '../support/scenarios.ts'
import { listSceneInputs } from '../support/scenes.ts'
import { chordScenarios } from './arbitraries.ts'

const LETTERS = { nodePrefix: 'N', keyPrefix: 'K' }
const withNotation = (scenario: Scenario, notation: object = LETTERS): Scenario => ({
  ...scenario,
  config: { ...scenario.config, notation },
})

/** The numbers that are no node and no key: counts, times, finger numbers and positions on the ring. */
const OTHER_NUMBERS = new RegExp(
  [
    String.raw`[\d.,]+(?: of (?:the |its )?[\d,]+)?(?:%| (?:m?s|more|changes|times|places|groups|overlapping|separate|rings)\b| (?:live |consecutive )?(?:hop|node|key|finger|timeout|replica|pointer|successor|round|failure)s?\b)`,
    String.raw`(?:fingers?|identifiers?|hop|distance|jump|start|step|successor|instead of|at least|all|only|IDs)(?: \d+)(?: (?:to|and) \d+)?`,
    String.raw`shrinks from \d+ to \d+|find_successor\(\d+\)|[([]\d+,\s\d+[)\]](?!\.| from)|\d+ \+ \d+|\+\d+|\(\d+\)$`,
  ].join('|'),
  'gi',
)
const hasBareId = (text: string) => /\b\d+\b/.test(text.replace(OTHER_NUMBERS, ''))

function listSentences(scenario: Scenario): string[] {
  const recording = recordedChord(scenario)
  const { write } = notationOf(protocol, scenario)
  const { keySteps, conclusion, causes } = explainRecordedRun(protocol, scenario, recording)
  return [
    ...recording.steps.map((step) => narrateStepAsText(step, protocol, recording.frame(step.index))),
    ...recording.milestones.map(({ label }) => write(label)),
    ...keySteps.flatMap(({ label, headline }) => [label, headline]),
    ...causes.flatMap(({ change, differences }) => [change, ...differences.map(({ measure }) => measure)]),
    conclusion,
  ]
}

function listTextsOfRing(scenario: Scenario): string[] {
  return listSceneInputs(scenario, listChordToggles(scenario.config)).flatMap((input) => {
    const { shapes } = buildChordScene(input)
    // The scale of the ring shows positions, and a number beside an arrow counts fingers or measures a distance.
    const captions = shapes.captions?.filter(({ text, tone }) => tone === 'key' || /^[a-z]/i.test(text))
    const svg = renderToStaticMarkup(
      createElement('svg', {}, createElement(RingFigure, { marks: { ...shapes, captions, paths: [] } })),
    )
    return [...Array.from(svg.matchAll(/>([^<]+)</g), ([, text]) => text), ...shapes.messages.map(({ label }) => label)]
  })
}

test('with a notation, no sentence and no text of the ring has a bare node or key', async () => {
  const bare = new Set<string>()
  await fc.assert(
    fc.property(chordScenarios, (plain) => {
      const scenario = withNotation(plain)
      for (const text of [...listSentences(scenario), ...listTextsOfRing(scenario)])
        if (hasBareId(text)) bare.add(text.replace(/\d+/g, '9'))
    }),
    { numRuns: 60, seed: 120 },
  )
  expect([...bare]).toEqual([])
})

test('a notation changes neither the result nor the words, and writing twice changes nothing more', async () => {
  await fc.assert(
    fc.property(chordScenarios, (plain) => {
      const scenario = withNotation(plain)
      expect(JSON.stringify(chordResult(scenario))).toBe(JSON.stringify(chordResult(plain)))
      const { writeSentence } = notationOf(protocol, scenario)
      for (const step of recordedChord(plain).steps) {
        const sentence = narrateStep(step, protocol)
        const written = writeSentence(sentence)
        expect(sentenceToText(written).replace(/\b[NK](?=\d)/g, '')).toBe(sentenceToText(sentence))
        expect(writeSentence(written)).toEqual(written)
      }
    }),
    { numRuns: 15, seed: 120 },
  )
})

test('a lesson keeps its headlines in the notation, and the notation is no cause', () => {
  const lesson = publicScenario('chord-lookup-54')
  const scenario = withNotation(
    { ...lesson, basedOn: 'chord-lookup-54' },
    { nodePrefix: 'N', keyNames: { 'cnn.com/index.html': 54 } },
  )
  const { keySteps, causes } = explainRecordedRun(protocol, scenario, recordedChord(scenario), lesson)
  expect(keySteps[0].headline).toBe(
    'Node N8 will look up key cnn.com/index.html = 54. Its finger table points to nodes N14, N21, N32 and N42.',
  )
  expect(causes).toEqual([])
  expect(listTextsOfRing(scenario)).toContainEqual(expect.stringMatching(/^cnn.com/))
})
