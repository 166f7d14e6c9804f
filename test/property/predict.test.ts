import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { Recorder } from '../../src/engine/record/recorder.ts'
import type { Step } from '../../src/engine/record/step.ts'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { explainCorrectAnswer, formatQuizAnswersAsCsv } from '../../src/features/predict/answers.ts'
import {
  limitQuizChoices,
  type QuizChoice,
  type QuizContext,
  type QuizQuestion,
} from '../../src/features/predict/question.ts'
import { generateQuizQuestionForStep, selectStepsToAskAbout } from '../../src/features/predict/selectQuestions.ts'
import chord from '../../src/labs/chord/questions.ts'
import mapreduce from '../../src/labs/mapreduce/questions.ts'
import mesos from '../../src/labs/mesos/questions.ts'
import quorum from '../../src/labs/quorum/questions.ts'
import threads from '../../src/labs/threads/questions.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { publicScenario } from '../support/scenarios.ts'
import { chordScenarios } from './arbitraries.ts'
import { faultFreeJobs } from './mapreduceArbitraries.ts'
import { mesosScenarios } from './mesosArbitraries.ts'
import { quorumScenarios } from './quorumArbitraries.ts'

function quizOf(scenario: Scenario) {
  const names = getLoadedProtocol(scenario.lab)
  const recorder = new Recorder(names, scenario)
  recorder.advance(150)
  const trace: QuizContext = {
    recording: recorder.recording,
    names,
    listing: names.listing(scenario),
    config: scenario.config,
  }
  const labGenerators = { chord, quorum, mesos, mapreduce, threads }[scenario.lab] ?? []
  const ask = (step: number) => generateQuizQuestionForStep(step, trace, labGenerators) ?? []
  return {
    trace,
    all: () => trace.recording.steps.flatMap(({ index }) => ask(index)),
    series: () => selectStepsToAskAbout(trace, labGenerators).flatMap(ask),
  }
}

/**
 * Checks a choice against the run itself, independently of the question. Returns undefined if this function cannot
 * decide.
 */
function comesTrue(choice: QuizChoice, { kind, step: index, choices }: QuizQuestion, { recording }: QuizContext) {
  const { label, line, figureSelector } = choice
  const step = recording.step(index) as Step<Record<string, unknown>>
  const differs = (field = '') => !isDeepStrictEqual(step.before?.[field], step.after?.[field])
  const sent = recording.messages.filter(({ sentStep }) => sentStep === index)
  const [, pointer, owner] = /data-pointer\^="(\w+) (\d+)/.exec(figureSelector ?? '') ?? []
  const returned = recording.operationRecords.find(({ returnedStep }) => returnedStep === index)?.operation
  switch (kind) {
    case 'receiver':
      return figureSelector === undefined ? sent.length === 0 : sent.some(({ to }) => String(to) === label)
    case 'pointer':
      return pointer ? Number(owner) === step.node && differs(pointer) : !['successor', 'predecessor'].some(differs)
    case 'line':
      return step.notes.some((note) => note.line === line)
    case 'change':
      return label in (step.after ?? {}) ? differs(label) : undefined
    case 'stale':
      // The first choice is "fresh".
      return returned.judgement.get.fresh === (choice === choices[0])
    case 'offered':
      return sent.find(({ message }) => message.kind === 'offer').to === label
    case 'agent':
      return sent.flatMap(({ message }) => message.launches ?? [])[0].agent === label
    default:
      return undefined
  }
}

describe('every question has exactly one correct answer', { timeout: 0 }, () => {
  const cases = [
    ['pointer', chordScenarios, 25],
    ['stale', quorumScenarios, 20],
    ['offered', mesosScenarios, 8],
    ['reducer', faultFreeJobs, 5],
  ]
  test.each(cases)('in random runs that ask for: %s', { tags: ['slow'] }, checkQuestions)

  test.each([
    ['pointer', 'chord-join-50'],
    ['stale', 'quorum-stale-read'],
    ['offered', 'mesos-two-frameworks'],
  ])('in a built-in run with a question of kind %s', { tags: ['slow'] }, async (kind, name) => {
    await checkQuestions(kind, fc.constant(publicScenario(name)), 1)
  })

  async function checkQuestions(kind, scenarios, numRuns) {
    const kinds = new Set<string>()
    const holds = (scenario: Scenario) => {
      const { trace, all } = quizOf(scenario)
      for (const question of all()) {
        kinds.add(question.kind)
        const isTrue = (choice: QuizChoice) => comesTrue(choice, question, trace) ?? choice.isRight
        expect(question.choices.filter(isTrue)).toEqual([question.right])
        expect(limitQuizChoices(question.choices, 3, question.step)).toContain(question.right)
      }
    }
    await fc.assert(fc.property(scenarios, holds), { numRuns, seed: 18 })
    expect(kinds).toContain(kind)
  }
})

// Each case gives the correct choice by its index, and a pattern for the facts that the explanation must mention.
test.each([
  ['chord-join-50', 10, 'pointer', 4, /44 ∈ \(50, 58\)/],
  ['chord-join-50', 11, 'pointer', 5, /50 ∈ \(44, 58\)/],
  ['chord-join-50', 16, 'pointer', 3, /pred = nil/],
  ['quorum-put-at-3-get-at-3', 23, 'overlap', 0, /N1, N2, N3/],
  ['quorum-put-at-3-get-at-3', 29, 'stale', 0, /v2\W*$/],
  ['quorum-stale-read', 19, 'stale', 1, /v1\W*$/],
  ['mesos-two-frameworks', 26, 'offered', 1, /MPI/],
  ['mesos-two-frameworks', 16, 'agent', 0, /2 CPUs, 4 GB/],
  ['mapreduce-word-count', 116, 'reducer', 2, /\b2\b/],
])('the quiz of %s asks before step %i a question of kind %s', { tags: ['slow'] }, (name, step, kind, right, facts) => {
  const { trace, series } = quizOf(publicScenario(name))
  const question = series().find((item) => item.step === step) as QuizQuestion
  const reason = explainCorrectAnswer(question, trace)
  expect([question.kind, question.choices.indexOf(question.right)]).toEqual([kind, right])
  expect(reason).toMatch(facts)
  expect([sentenceToText(question.prompt), question.right.label, reason]).toMatchSnapshot()
})

test.each(['overlays-can-lookup', 'tiers-request', 'threads-counter'])('%s has a quiz', (name) => {
  expect(quizOf(publicScenario(name)).series().length).toBeGreaterThan(3)
})

test('each letter is the correct answer about equally often', () => {
  const choices = Array.from({ length: 9 }, (_, i) => ({ label: String(i), isRight: i === 4 }))
  const positions = Array.from({ length: 90 }, (_, step) =>
    limitQuizChoices(choices, 3, step).findIndex(({ isRight }) => isRight),
  )
  for (const position of [0, 1, 2])
    expect(positions.filter((candidate) => candidate === position).length).toBeGreaterThan(20)
})

test('a title that looks like a formula is escaped in the CSV results', () => {
  const { trace, series } = quizOf(publicScenario('chord-join-50'))
  const answers = series().map((question) => ({ question, choice: question.right }))
  expect(formatQuizAnswersAsCsv('="a"', answers, trace)).toContain(`\r\n"'=""a""",11,`)
})
